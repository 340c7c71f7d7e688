package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** ACCOUNTZ response: either the names of all accounts or the details of one. */
public record AccountReport(
        String serverId, Instant now, String systemAccount, List<String> accounts, @Nullable Detail detail)
        implements MonitorData {
    /** Details of one account. */
    public record Detail(
            String name,
            Instant updated,
            boolean system,
            boolean expired,
            boolean complete,
            boolean jetStream,
            int leafNodes,
            int clients,
            int subscriptions,
            List<Export> exports,
            List<Import> imports,
            String nameTag,
            SublistStats sublist)
            implements MonitorData {}

    /** A service that the account exports. */
    public record Export(String subject, String type, String responseType) {}

    /** A service that the account imports from another account. */
    public record Import(
            String subject,
            String account,
            String to,
            String localSubject,
            String type,
            boolean invalid,
            boolean share,
            boolean tracking) {}
}
