package wavetank.core.api.stream;

/** The discard policy of a full stream: delete the oldest messages or reject the new one. */
public enum Discard {
    OLD,
    NEW
}
