package wavetank.sim.natscli.pubsub;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.Micros;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.DeliveryMetadata;

/** A running {@code subscribe} command. It prints or counts messages until it reaches a limit or is interrupted. */
final class CliSubscription {
    private static final String INBOX_WILDCARD = "_INBOX.>";
    private static final String CLEAR_SCREEN = "\u001b[2J\u001b[H";
    private static final long NANOS_PER_MICRO = 1_000;
    private static final int MIN_TERMINAL_SIZE = 20;
    private static final int MAX_GRAPHS = 4;

    private final CliSession session;
    private final ParsedArgs args;
    private final SubscribeAction.SubscribeOptions options;
    private final SubscriptionPrinter printer;
    private final SubjectReport subjects = new SubjectReport();
    private final List<String> ignoredSubjects = new ArrayList<>();

    /** With {@code --match-replies}, the received requests whose response has not arrived yet, by reply subject. */
    private final Map<String, CliConnection.Message> pendingRequests = new LinkedHashMap<>();

    private final List<Runnable> cleanups = new ArrayList<>();
    private Optional<RateGraph> graph = Optional.empty();
    private Runnable cancelIdleTimer = () -> {};
    private Runnable cancelReportTimer = () -> {};
    private long messageCount;
    private boolean finished;

    CliSubscription(CliSession session, SubscribeAction.SubscribeOptions options) throws CommandException {
        this.session = session;
        this.args = session.args();
        this.options = options;
        this.printer = new SubscriptionPrinter(session);
        for (String list : args.strings("ignore-subject")) {
            ignoredSubjects.addAll(List.of(list.strip().split("[,\\s]+")));
        }
    }

    /** Returns the log line suffix that lists the {@code --ignore-subject} values; empty if there are none. */
    String ignoredSubjectsNote() {
        return ignoredSubjects.isEmpty() ? "" : "\nIgnored subjects: " + String.join(", ", ignoredSubjects);
    }

    boolean isFinished() {
        return finished;
    }

    /** Registers an action to run when the subscription ends. */
    void addCleanup(Runnable cleanup) {
        cleanups.add(cleanup);
    }

    // ---- core NATS

    void subscribeToSubjects() throws CommandException {
        boolean verbose = !args.isTrue("raw") && args.string("dump").isEmpty();
        resetIdleTimer();
        if (args.isTrue("match-replies")) {
            if (verbose) {
                session.log("Matching replies with inbox prefix " + INBOX_WILDCARD);
            }
            session.connection().subscribe(INBOX_WILDCARD, "", this::onReply);
        }
        if (verbose || args.isTrue("inbox")) {
            String subjectList = String.join(", ", options.subjects());
            session.log("Subscribing on "
                    + (args.isTrue("ack")
                            ? options.filter() + " with acknowledgement of JetStream messages"
                            : subjectList)
                    + " "
                    + ignoredSubjectsNote());
        }
        if (args.isTrue("graph")) {
            graph = Optional.of(createRateGraph(options.subjects()));
        }
        for (String subject : options.subjects()) {
            cleanups.add(session.connection()
                    .subscribe(subject, args.string("queue"), message -> onCoreMessage(subject, message)));
        }
        scheduleReport();
        session.runUntilInterrupted();
    }

    private void onCoreMessage(String subject, CliConnection.Message message) {
        if (isIgnored(message)) {
            return;
        }
        if (isReportMode()) {
            subjects.count(
                    args.isTrue("report-subscriptions") ? subject : message.subject(),
                    message.payload().size());
        } else if (graph.isPresent()) {
            graph.get().count(subject);
        } else if (args.isTrue("match-replies") && !message.reply().isEmpty()) {
            pendingRequests.put(message.reply(), message);
        } else {
            printer.printCoreMessage(message, null, messageCount + 1);
        }
        if (args.isTrue("ack") && DeliveryMetadata.parse(message.reply()) != null) {
            session.requireConnection().publish(message.reply(), Headers.NONE, Payload.EMPTY);
        }
        countMessage(false);
    }

    /** Prints a request with its response. Like the real CLI, it prints 0 as the message number. */
    private void onReply(CliConnection.Message response) {
        CliConnection.Message request = pendingRequests.remove(response.subject());
        if (request != null) {
            printer.printCoreMessage(request, response, 0);
            if (isCountReached()) {
                finish();
            }
        }
    }

    // ---- JetStream

    void subscribeToStream() throws CommandException {
        resetIdleTimer();
        StreamSubscriber subscriber = new StreamSubscriber(session, options, this);
        subscriber.start();
        scheduleReport();
        subscriber.catchUp();
        if (!finished) {
            session.runUntilInterrupted(subscriber::onReconnect);
        }
    }

    /** Handles a message that a consumer delivered. */
    void onConsumerMessage(CliConnection.Message message, DeliveryMetadata delivery, boolean acknowledge) {
        if (finished || isIgnored(message)) {
            return;
        }
        if (isReportMode()) {
            subjects.count(message.subject(), message.payload().size());
        } else {
            printer.printConsumerMessage(message, delivery, messageCount + 1);
        }
        if (acknowledge) {
            session.requireConnection().publish(message.reply(), Headers.NONE, Payload.of("+ACK"));
        }
        countMessage(args.isTrue("terminate-at-end") && delivery.pending() == 0);
    }

    /** Handles a message from a direct get. */
    void onDirectMessage(CliConnection.Message message) {
        if (!finished && !isIgnored(message)) {
            printer.printDirectMessage(message, messageCount + 1);
            countMessage(false);
        }
    }

    // ---- termination

    private boolean isIgnored(CliConnection.Message message) {
        return ignoredSubjects.stream().anyMatch(pattern -> Subjects.matches(pattern, message.subject()));
    }

    private void countMessage(boolean isLastMessage) {
        messageCount++;
        if (isLastMessage || isCountReached()) {
            finish();
        } else {
            resetIdleTimer();
        }
    }

    private boolean isCountReached() {
        return args.number("count") > 0 && messageCount >= args.number("count");
    }

    /**
     * Unsubscribes from the subjects. With {@code --match-replies}, the command finishes only after all pending
     * requests have their responses.
     */
    private void finish() {
        finished = pendingRequests.isEmpty();
        cleanups.forEach(Runnable::run);
        cleanups.clear();
        if (finished) {
            cancelIdleTimer.run();
            cancelReportTimer.run();
        }
    }

    private void resetIdleTimer() {
        long idleTimeoutMicros = args.durationNanos("wait") / NANOS_PER_MICRO;
        if (idleTimeoutMicros > 0) {
            cancelIdleTimer.run();
            cancelIdleTimer = session.requireConnection().schedule(idleTimeoutMicros, () -> {
                pendingRequests.clear();
                finish();
            });
        }
    }

    // ---- reports

    private boolean isReportMode() {
        return args.isTrue("report-subjects") || args.isTrue("report-subscriptions");
    }

    /** Redraws the report or graph every second. */
    private void scheduleReport() {
        if (!finished && (isReportMode() || graph.isPresent())) {
            cancelReportTimer = session.requireConnection().schedule(Micros.SECOND, () -> {
                String table = subjects.render((int) args.number("report-top"), session.reportContext()) + "\n";
                session.print(
                        CLEAR_SCREEN + graph.map(RateGraph::advanceAndRender).orElse(table));
                scheduleReport();
            });
        }
    }

    /** Creates a rate graph sized for the terminal. */
    private RateGraph createRateGraph(List<String> subjects) throws CommandException {
        if (session.terminalWidth() == 0 || session.terminalHeight() == 0) {
            throw CommandException.of("failed to get terminal dimensions: inappropriate ioctl for device");
        }
        if (Math.min(session.terminalWidth(), session.terminalHeight()) < MIN_TERMINAL_SIZE) {
            throw CommandException.of("please increase terminal dimensions");
        }
        if (subjects.size() > MAX_GRAPHS) {
            throw CommandException.of("maximum 4 subject patterns may be graphed");
        }
        return new RateGraph(subjects, session.terminalWidth(), session.terminalHeight());
    }
}
