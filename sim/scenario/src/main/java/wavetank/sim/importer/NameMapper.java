package wavetank.sim.importer;

/** What things of a real cluster are called in the scenario. The same is always called the same, different ones differently. */
interface NameMapper {
    String server(String name);

    String cluster(String name);

    String account(String name);

    /** Streams of different accounts, too, are called differently. */
    String stream(String account, String name);

    String consumer(String name);

    /** A subject, or a pattern of subjects; patterns match the same ones as before. */
    String subject(String pattern);

    /** A tag of servers, or the beginning of one. */
    String tag(String tag);

    /** Whether descriptions and metadata may be shown. */
    boolean keepsFreeText();
}
