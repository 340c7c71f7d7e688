package wavetank.core.api.stream;

/** What a full stream refuses: its oldest messages or the new one. */
public enum Discard {
    OLD,
    NEW
}
