package wavetank.core.api.stream;

/** Subject prefixes of a stream in another account or domain. */
public record ExternalStream(String api, String deliver) {}
