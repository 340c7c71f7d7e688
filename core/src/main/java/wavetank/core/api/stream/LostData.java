package wavetank.core.api.stream;

import java.util.List;

/** The sequences and total bytes of messages whose blocks could not be read. */
public record LostData(List<Long> msgs, long bytes) {}
