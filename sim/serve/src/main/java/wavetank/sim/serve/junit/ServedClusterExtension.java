package wavetank.sim.serve.junit;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import wavetank.sim.serve.ServedCluster;

/**
 * JUnit extension that starts the cluster of a {@link WavetankCluster} before the tests of the class, and stops it when
 * their context closes.
 */
final class ServedClusterExtension implements BeforeAllCallback, ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(ServedClusterExtension.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        WavetankCluster annotation = AnnotationSupport.findAnnotation(
                        context.getRequiredTestClass(), WavetankCluster.class)
                .orElseThrow();
        String topology = annotation.topology().isEmpty() ? "C1:" + annotation.servers() : annotation.topology();
        ServedCluster cluster =
                ServedCluster.start(ServedCluster.Settings.of(topology, annotation.seed(), annotation.speed()));
        context.getStore(NAMESPACE).put(ServedCluster.class, cluster);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ServedCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ServedCluster cluster = context.getStore(NAMESPACE).get(ServedCluster.class, ServedCluster.class);
        if (cluster == null) {
            throw new IllegalStateException(
                    "cannot inject a cluster: the test class is not annotated with @WavetankCluster");
        }
        return cluster;
    }
}
