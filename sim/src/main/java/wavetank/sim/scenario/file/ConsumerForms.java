package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.core.api.AckPolicy;
import wavetank.core.api.ConsumerConfig;
import wavetank.sim.scenario.ConsumerSpec;
import wavetank.sim.scenario.phrase.Names;
import wavetank.sim.scenario.yaml.Fields;
import wavetank.sim.scenario.yaml.Form;
import wavetank.sim.scenario.yaml.Forms;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.Kind;
import wavetank.sim.scenario.yaml.MapForm;

/** Consumers of a stream. */
final class ConsumerForms {
    private static final Key<String> NAME =
            Key.optional("name", Forms.parsed(text -> Names.asset("consumer", text)), "Name of the consumer.");
    private static final Key<AckPolicy> ACK = Key.optional(
            "ack",
            Basics.words(
                    "ack",
                    Map.entry("explicit", AckPolicy.EXPLICIT),
                    Map.entry("all", AckPolicy.ALL),
                    Map.entry("none", AckPolicy.NONE)),
            "Default explicit.");
    private static final Key<Integer> REPLICAS = Key.optional("replicas", Forms.count(0, 5), "Default as the stream.");
    private static final Key<Boolean> EPHEMERAL = Key.optional("ephemeral", Forms.yesNo(), "Default no.");
    private static final Key<Boolean> PUSH = Key.optional("push", Forms.yesNo(), "Default no: pull.");
    private static final Key<List<String>> FILTER =
            Key.optional("filter", Forms.oneOrMore(Basics.SUBJECT_PATTERN), "Subjects that it gets.");
    private static final Key<Long> ACK_WAIT =
            Key.optional("ack wait", Basics.POSITIVE_DURATION, "Until a message is sent again.");
    private static final Key<List<Long>> BACKOFF = Key.optional(
            "backoff",
            Forms.oneOrMore(Basics.POSITIVE_DURATION),
            "In place of 'ack wait': until it is sent for the second time, the third, and so on.");
    private static final Key<Integer> MAX_DELIVER =
            Key.optional("max deliver", Basics.MAX_INT, "How often a message is sent.");
    private static final Key<Integer> MAX_ACK_PENDING = Key.optional(
            "max ack pending", Basics.MAX_INT, "How many messages may wait for their acknowledgment; default 1000.");
    private static final Key<Long> UNPROCESSED = Key.optional(
            "unprocessed",
            Forms.whole(0, Long.MAX_VALUE),
            "How many of the stream's messages are left for it at t0; default all.");
    private static final Key<String> LEADER = Key.optional("leader", Basics.nameOf(Kind.SERVER), "Who leads at t0.");

    static final Form<ConsumerSpec> CONSUMER = MapForm.of(
                    ConsumerForms::consumer,
                    NAME,
                    ACK,
                    REPLICAS,
                    EPHEMERAL,
                    PUSH,
                    FILTER,
                    ACK_WAIT,
                    BACKOFF,
                    MAX_DELIVER,
                    MAX_ACK_PENDING,
                    LEADER,
                    UNPROCESSED)
            .orJust(NAME);

    private ConsumerForms() {}

    private static ConsumerSpec consumer(Fields f) {
        boolean ephemeral = f.get(EPHEMERAL, false);
        Optional<String> name = f.find(NAME);
        if (name.isEmpty()) {
            throw f.whole().wrong("'name' is missing");
        }
        List<String> filters = f.get(FILTER, List.of());
        ConsumerConfig.Builder draft = ConsumerConfig.builder();
        draft.name = name.get();
        draft.durableName = ephemeral ? "" : name.get();
        draft.ackPolicy = f.get(ACK, AckPolicy.EXPLICIT);
        draft.numReplicas = f.get(REPLICAS, 0);
        draft.deliverSubject = f.get(PUSH, false) ? "deliver." + name.get() : "";
        draft.filterSubject = filters.size() == 1 ? filters.get(0) : "";
        draft.filterSubjects = filters.size() == 1 ? List.of() : filters;
        draft.ackWaitNanos = Basics.nanos(f.get(ACK_WAIT, 0L));
        draft.backoffNanos =
                f.get(BACKOFF, List.of()).stream().map(Basics::nanos).toList();
        draft.maxDeliver = f.get(MAX_DELIVER, 0);
        draft.maxAckPending = f.get(MAX_ACK_PENDING, 0);
        return new ConsumerSpec(f.whole().place(), name.get(), draft.build(), f.find(LEADER), f.find(UNPROCESSED));
    }
}
