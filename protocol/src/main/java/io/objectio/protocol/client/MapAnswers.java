package io.objectio.protocol.client;

import io.objectio.common.cluster.ClusterMap;
import io.objectio.common.id.Epoch;
import io.objectio.protocol.meta.MetaResponse;
import io.objectio.protocol.wire.ClusterCodec;
import java.util.Optional;

/** Makes a map of what meta answers to GetMap. Stateless. */
public final class MapAnswers {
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
                known.map(old -> old.withRowsOf(rows)).filter(made -> ClusterCodec.crc(made) == crc);
        };
    }
}
