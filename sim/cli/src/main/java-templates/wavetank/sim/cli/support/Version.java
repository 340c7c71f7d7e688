package wavetank.sim.cli.support;

/** The version of this program, which the build writes here. */
public final class Version {
    private Version() {}

    public static String text() {
        return "${project.version}";
    }
}
