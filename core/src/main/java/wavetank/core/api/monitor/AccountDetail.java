package wavetank.core.api.monitor;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One account in a JSZ response. */
public record AccountDetail(String name, String id, JetStreamUsage usage, @Nullable List<StreamDetail> streams) {}
