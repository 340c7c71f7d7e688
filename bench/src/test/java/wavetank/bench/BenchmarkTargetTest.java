package wavetank.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;

/** Verifies that the reports refer to existing benchmarks and parameters, so that a rename fails the build. */
class BenchmarkTargetTest {
    /** Returns the referenced benchmarks that are part of the default build. */
    static Stream<BenchmarkTarget.BenchmarkRef> benchmarks() {
        return Stream.concat(
                        BenchmarkTarget.all().stream()
                                .flatMap(target -> Stream.of(target.benchmark(), target.baseline())),
                        ScalingCurve.all().stream()
                                .flatMap(curve -> curve.points().stream())
                                .map(ScalingCurve.Point::benchmark))
                .filter(Objects::nonNull)
                .filter(benchmark -> !benchmark.method().startsWith("OpenSearch"))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("benchmarks")
    void referencesExistingBenchmarkWithAllParameters(BenchmarkTarget.BenchmarkRef benchmark)
            throws ReflectiveOperationException {
        int dot = benchmark.method().indexOf('.');
        Class<?> type = Class.forName(benchmark.className().orElseThrow());
        Method method = type.getMethod(benchmark.method().substring(dot + 1));
        assertThat(method.isAnnotationPresent(Benchmark.class)).isTrue();
        List<String> parameters = Arrays.stream(type.getFields())
                .filter(field -> field.isAnnotationPresent(Param.class))
                .map(field -> field.getName() + "=")
                .toList();
        assertThat(benchmark.parameters()).hasSameSizeAs(parameters).allMatch(argument -> parameters.stream()
                .anyMatch(argument::startsWith));
    }
}
