package io.objectio.protocol.client;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.Epoch;
import io.objectio.common.ops.LimitedLog;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.wire.ClusterCodec;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Makes a map of what meta answers to GetMap. Any thread. */
public final class MapAnswers {
    private static final LimitedLog log = new LimitedLog(LoggerFactory.getLogger(MapAnswers.class));

    /** One GetMap, waited for. */
    public interface Question<E extends Exception> {
        MetaResponse.OfMap ask(Optional<Epoch> known) throws E, InterruptedException;
    }

    private MapAnswers() {}

    /** The map that meta has, by two questions at most; {@link MetaChannel#map} does not wait. known: of epoch 0 for none. */
    public static <E extends Exception> ClusterMap fetch(ClusterMap known, Question<E> meta) throws E, InterruptedException {
        Optional<ClusterMap> base = Optional.of(known).filter(map -> map.epoch().value() != 0);
        Optional<ClusterMap> made = map(meta.ask(base.map(ClusterMap::epoch)), base);
        return made.isPresent()
                ? made.get()
                : map(meta.ask(Optional.empty()), Optional.empty()).orElseThrow(() -> new IllegalStateException("meta gave no whole map"));
    }

    /** Empty where the changes do not lead to meta's map: the known one may be another leader's, with other cursors. Then the whole one is asked for. */
    static Optional<ClusterMap> map(MetaResponse.OfMap answer, Optional<ClusterMap> known) {
        return switch (answer) {
            case MetaResponse.MapIs(var whole) -> Optional.of(whole);
            case MetaResponse.MapUnchanged() -> known;
            case MetaResponse.MapChanged(var rows, var crc) ->
                known.map(old -> old.withRowsOf(rows)).filter(made -> fits(made, crc));
        };
    }

    private static boolean fits(ClusterMap made, int crc) {
        boolean fits = ClusterCodec.crc(made) == crc;
        if (!fits) {
            log.info("the changes of the map do not fit the known one, as may happen after an election; the whole one is fetched epoch={}",
                    made.epoch());
        }
        return fits;
    }
}
