package wavetank.sim.natscli.account;

import wavetank.core.api.AccountInfo;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;

/** Implementation of {@code account info}. */
final class AccountInfoAction {
    private static final long NANOS_PER_MICRO = 1_000;

    private AccountInfoAction() {}

    static int info(CliSession session) throws CommandException {
        JsmClient api = session.jetStream();
        AccountInfoReport.ConnectionDetails connection = connectionDetails(session);
        AccountInfo info;
        try {
            info = api.accountInfo();
        } catch (CommandException e) {
            session.print(
                    AccountInfoReport.renderWithoutJetStream(connection, describeFailure(e), session.reportContext()));
            return 0;
        }
        session.print(AccountInfoReport.render(connection, info, session.reportContext()));
        return 0;
    }

    private static AccountInfoReport.ConnectionDetails connectionDetails(CliSession session) throws CommandException {
        CliConnection.ConnectionInfo serverInfo = session.connection().info();
        return new AccountInfoReport.ConnectionDetails(
                session.user(),
                serverInfo.account(),
                serverInfo.account(),
                serverInfo.systemAccount(),
                serverInfo.clientId(),
                serverInfo.clientIp(),
                session.connection().ping() * NANOS_PER_MICRO,
                true,
                serverInfo.maxPayload(),
                serverInfo.cluster(),
                serverInfo.url(),
                serverInfo.address(),
                serverInfo.serverId(),
                serverInfo.serverVersion(),
                serverInfo.serverName());
    }

    private static String describeFailure(CommandException e) {
        if (e.isDeadlineExceeded()) {
            return "No response from JetStream server";
        }
        if (e.isNoResponders()) {
            return "JetStream is not supported in this account";
        }
        return "Could not obtain account information:  " + e.message();
    }
}
