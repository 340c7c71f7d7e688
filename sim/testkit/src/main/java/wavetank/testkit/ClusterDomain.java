package wavetank.testkit;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.SampleReportingFormat;
import net.jqwik.api.configurators.ArbitraryConfigurator;
import net.jqwik.api.domains.DomainContext;
import net.jqwik.api.providers.ArbitraryProvider;
import net.jqwik.api.providers.TypeUsage;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;

/**
 * A jqwik domain that supplies parameters of the types {@link ClusterTopology}, {@link StreamConfig},
 * {@link ConsumerConfig}, {@link Workload}, {@link FaultSchedule} and {@link ClusterAction} from the default generators
 * of {@link ClusterArbitraries}. It includes jqwik's own generators, so {@code long} and {@code List<Workload>} work
 * too.
 *
 * <pre><code>
 * &#64;Property
 * &#64;Domain(ClusterDomain.class)
 * void converges(&#64;ForAll long seed, &#64;ForAll ClusterTopology topology, &#64;ForAll StreamConfig stream,
 *         &#64;ForAll FaultSchedule faults) {
 *     Cluster cluster = Cluster.builder().topology(topology).seed(seed).build();
 *     cluster.addStream(stream);
 *     cluster.run(faults);
 *     cluster.healAndSettle();
 *     ClusterAssertions.assertThat(cluster).hasConverged();
 * }
 * </code></pre>
 *
 * <p>When a property in this domain fails, jqwik prints only those settings of a stream or consumer configuration that
 * differ from the defaults.
 */
public final class ClusterDomain implements DomainContext {
    private record Provider(Class<?> type, Supplier<Arbitrary<?>> arbitrary) implements ArbitraryProvider {
        @Override
        public boolean canProvideFor(TypeUsage targetType) {
            return targetType.isOfType(type);
        }

        @Override
        public Set<Arbitrary<?>> provideFor(TypeUsage targetType, SubtypeProvider subtypeProvider) {
            return Set.of(arbitrary.get());
        }
    }

    /** Creates the domain. jqwik calls this for a property that has the annotation {@code @Domain}. */
    public ClusterDomain() {}

    @Override
    public Collection<ArbitraryProvider> getArbitraryProviders() {
        List<ArbitraryProvider> providers =
                new ArrayList<>(DomainContext.global().getArbitraryProviders());
        providers.add(new Provider(ClusterTopology.class, ClusterArbitraries::topologies));
        providers.add(new Provider(StreamConfig.class, ClusterArbitraries::streamConfigs));
        providers.add(new Provider(ConsumerConfig.class, ClusterArbitraries::consumerConfigs));
        providers.add(new Provider(Workload.class, ClusterArbitraries::workloads));
        providers.add(new Provider(FaultSchedule.class, ClusterArbitraries::faultSchedules));
        providers.add(new Provider(
                ClusterAction.class, () -> ClusterArbitraries.faultSchedules().actions()));
        return providers;
    }

    @Override
    public Collection<ArbitraryConfigurator> getArbitraryConfigurators() {
        return DomainContext.global().getArbitraryConfigurators();
    }

    @Override
    public Collection<SampleReportingFormat> getReportingFormats() {
        List<SampleReportingFormat> formats =
                new ArrayList<>(DomainContext.global().getReportingFormats());
        formats.add(new ConfigFormat());
        return formats;
    }

    /** Prints the components of a configuration record that differ from those of an empty configuration. */
    private static final class ConfigFormat implements SampleReportingFormat {
        @Override
        public boolean appliesTo(Object value) {
            return value instanceof StreamConfig || value instanceof ConsumerConfig;
        }

        @Override
        public Object report(Object value) {
            Object defaults =
                    value instanceof StreamConfig ? StreamConfig.builder().build() : ConsumerConfig.NONE;
            Map<String, Object> settings = new LinkedHashMap<>();
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                Object setting = read(component, value);
                if (!Objects.equals(setting, read(component, defaults))) {
                    settings.put(component.getName(), setting);
                }
            }
            return settings;
        }

        private static Object read(RecordComponent component, Object config) {
            try {
                return component.getAccessor().invoke(config);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + component, e);
            }
        }
    }
}
