package wavetank.sim.cli.support;

/** The wavetank version, which the build substitutes into this template. */
public final class Version {
    private Version() {}

    public static String text() {
        return "${project.version}";
    }
}
