package io.objectio.common.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryPoolAllocationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.MetricNameFilter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * The metrics of one process. Names are {@code objectio_<subsystem>_<what>_<unit>}; labels come from small closed sets. Each name is registered
 * once; docs/metrics.md has a row for it.
 */
public final class MetricsRegistry {
    private static final double[] SECONDS = {.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30};

    private final PrometheusRegistry registry = new PrometheusRegistry();

    /** A counter; the returned metric counts per combination of label values. */
    public CounterMetric counter(String name, String help, String... labels) {
        return new CounterMetric(
                io.prometheus.metrics.core.metrics.Counter.builder().name(name).help(help).labelNames(labels).register(registry));
    }

    /** A gauge whose values are asked for at each scrape. The callback must be cheap and must not block. */
    public void gauge(String name, String help, Consumer<Sample> values, String... labels) {
        GaugeWithCallback.builder().name(name).help(help).labelNames(labels).callback(callback -> values.accept(callback::call))
                .register(registry);
    }

    /** A counter that somebody else keeps. The callback must be cheap and must not block. */
    public void counted(String name, String help, Consumer<Sample> values, String... labels) {
        CounterWithCallback.builder().name(name).help(help).labelNames(labels).callback(callback -> values.accept(callback::call))
                .register(registry);
    }

    /** A histogram of seconds. */
    public TimerMetric timer(String name, String help, String... labels) {
        return new TimerMetric(
                Histogram.builder().name(name).help(help).unit(Unit.SECONDS).classicOnly().classicUpperBounds(SECONDS).labelNames(labels)
                        .register(registry));
    }

    /**
     * Adds what the JVM says of itself: memory, collections, threads. All that the client's {@code JvmMetrics} has but states of threads
     * ({@link ThreadCounts}) and native memory: asking for it takes a tenth of a second of each start, and a JVM answers only where it was started to track it.
     */
    public MetricsRegistry withJvm() {
        ThreadCounts.addTo(this);
        JvmBufferPoolMetrics.builder().register(registry);
        JvmClassLoadingMetrics.builder().register(registry);
        JvmCompilationMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        JvmMemoryPoolAllocationMetrics.builder().register(registry);
        JvmMemoryMetrics.builder().register(registry);
        JvmRuntimeInfoMetric.builder().register(registry);
        ProcessMetrics.builder().register(registry);
        return this;
    }

    /** The exposition in Prometheus' text format. */
    public String text() { return text(List.of()); }

    /** The same of the metrics with these names, for which alone the values are asked; none: of all. */
    public String text(List<String> names) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(out, registry.scrape(MetricNameFilter.builder().nameMustBeEqualTo(names).build()));
        } catch (IOException e) {
            throw new UncheckedIOException("writing metrics to memory failed", e);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Takes the values of a gauge or counter at a scrape: one call per combination of label values. */
    @FunctionalInterface
    public interface Sample {
        void is(double value, String... labelValues);
    }
}
