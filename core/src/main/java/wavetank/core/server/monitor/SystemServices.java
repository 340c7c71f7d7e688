package wavetank.core.server.monitor;

import java.util.List;
import wavetank.core.api.monitor.AccountReport;
import wavetank.core.server.env.AccountConfig;

/** The subjects of the services that the system account provides. */
public final class SystemServices {
    /** Prefix of the subjects of the server endpoints. */
    public static final String SERVER_PREFIX = "$SYS.REQ.SERVER.";

    /** Names of the server endpoints, which are the last token of their subjects. */
    public static final List<String> SERVER_ENDPOINTS = List.of(
            "IDZ",
            "STATSZ",
            "VARZ",
            "SUBSZ",
            "CONNZ",
            "ROUTEZ",
            "GATEWAYZ",
            "LEAFZ",
            "ACCOUNTZ",
            "JSZ",
            "HEALTHZ",
            "PROFILEZ",
            "EXPVARZ",
            "IPQUEUESZ",
            "RAFTZ");

    private SystemServices() {}

    /** Returns the services that the system account exports. */
    static List<AccountReport.Export> exports() {
        return List.of(
                new AccountReport.Export("$SYS.DEBUG.SUBSCRIBERS", "service", "Singleton"),
                new AccountReport.Export("$SYS.REQ.ACCOUNT.*.STATZ", "service", "Streamed"),
                new AccountReport.Export("$SYS.REQ.ACCOUNT.*.CONNZ", "service", "Streamed"),
                new AccountReport.Export("$SYS.REQ.USER.*.INFO", "service", "Singleton"),
                new AccountReport.Export("$JS.API.>", "service", "Singleton"));
    }

    /** Returns the services that an account imports from the system account. */
    static List<AccountReport.Import> imports(String account) {
        String accountPrefix = "$SYS.REQ.ACCOUNT." + account;
        return List.of(
                serviceImport(accountPrefix + ".STATZ", "$SYS.REQ.ACCOUNT.PING.STATZ", false),
                serviceImport("$SYS.REQ.USER." + account + ".INFO", "$SYS.REQ.USER.INFO", true),
                serviceImport("$JS.API.>", "$JS.API.>", true),
                serviceImport(accountPrefix + ".CONNZ", "$SYS.REQ.ACCOUNT.PING.CONNZ", false),
                serviceImport(accountPrefix + ".CONNZ", "$SYS.REQ.SERVER.PING.CONNZ", false));
    }

    private static AccountReport.Import serviceImport(String subject, String local, boolean share) {
        return new AccountReport.Import(
                subject, AccountConfig.SYSTEM_ACCOUNT, local, local, "service", false, share, false);
    }
}
