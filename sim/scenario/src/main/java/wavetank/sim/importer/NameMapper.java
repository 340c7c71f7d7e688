package wavetank.sim.importer;

/** A one-to-one mapping from the names in a real cluster to the names in the scenario. */
interface NameMapper {
    String server(String name);

    String cluster(String name);

    String account(String name);

    /** Maps a stream name. Streams with the same name in different accounts get different names. */
    String stream(String account, String name);

    String consumer(String name);

    /** Maps a subject or subject filter, preserving which filters match which subjects. */
    String subject(String pattern);

    /** Maps a server tag or a tag prefix. */
    String tag(String tag);

    /** Returns whether descriptions and metadata may be copied into the scenario. */
    boolean keepsFreeText();
}
