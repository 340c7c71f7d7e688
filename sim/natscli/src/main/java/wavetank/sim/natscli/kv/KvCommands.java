package wavetank.sim.natscli.kv;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;

/** Command definitions (names, flags and help) of {@code nats kv}. */
public final class KvCommands {
    private static final String HELP =
            """
            The JetStream Key-Value store uses streams to store key-value pairs for an indefinite period or a per-bucket configured TTL.
            """;

    private KvCommands() {}

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("kv", "Interacts with a JetStream based Key-Value store")
                .longHelp(HELP)
                .lazySubcommands(KvCommands::commands);
    }

    private static List<CliCommand<CliAction>> commands() {
        return List.of(
                CliCommand.<CliAction>named("add", "Adds a new KV Store Bucket")
                        .aliases("new")
                        .arguments(bucket().asRequired())
                        .flags(configFlags(false))
                        .action(KvBucketActions::add),
                CliCommand.<CliAction>named("edit", "Edits an existing KV Store Bucket")
                        .arguments(bucket().asRequired())
                        .flags(configFlags(true))
                        .action(KvBucketActions::edit),
                CliCommand.<CliAction>named("put", "Puts a value into a key")
                        .arguments(bucket().asRequired(), key().asRequired(), value())
                        .action(KvKeyActions::put),
                get(),
                CliCommand.<CliAction>named(
                                "create",
                                "Puts a value into a key only if the key is new or it's last operation was a delete")
                        .arguments(bucket().asRequired(), key().asRequired(), value())
                        .flags(ttl("Sets a TTL for the key"))
                        .action(KvKeyActions::create),
                update(),
                CliCommand.<CliAction>named("del", "Deletes a key or the entire bucket")
                        .aliases("rm")
                        .arguments(bucket().asRequired(), key())
                        .flags(force())
                        .action(KvBucketActions::del),
                CliCommand.<CliAction>named(
                                "purge",
                                "Deletes a key from the bucket, clearing history before creating a delete marker")
                        .arguments(bucket().asRequired(), key().asRequired())
                        .flags(force(), ttl("Sets a TTL for the purge marker"))
                        .action(KvKeyActions::purge),
                CliCommand.<CliAction>named("history", "Shows the full history for a key")
                        .arguments(bucket().asRequired(), key().asRequired())
                        .action(KvKeyActions::history),
                revert(),
                CliCommand.<CliAction>named("info", "View the status of a KV store")
                        .aliases("view", "status")
                        .arguments(bucket())
                        .action(KvBucketActions::info),
                watch(),
                ls(),
                CliCommand.<CliAction>named("compact", "Reclaim space used by deleted keys")
                        .arguments(bucket().asRequired())
                        .flags(force())
                        .action(KvBucketActions::compact));
    }

    private static CliCommand<CliAction> get() {
        return CliCommand.<CliAction>named("get", "Gets a value for a key")
                .arguments(bucket().asRequired(), key().asRequired())
                .flags(
                        CliFlag.of(ValueType.UINT64, "revision", "Gets a specific revision"),
                        CliFlag.bool("raw", "Show only the value string"))
                .action(KvKeyActions::get);
    }

    private static CliCommand<CliAction> update() {
        return CliCommand.<CliAction>named(
                        "update", "Updates a key with a new value if the previous value matches the given revision")
                .arguments(
                        bucket().asRequired(),
                        key().asRequired(),
                        PositionalArgument.string("value", "The value to store").asRequired(),
                        PositionalArgument.of(
                                        ValueType.UINT64,
                                        "revision",
                                        "The revision of the previous value in the bucket")
                                .asRequired())
                .action(KvKeyActions::update);
    }

    private static CliCommand<CliAction> revert() {
        return CliCommand.<CliAction>named("revert", "Reverts a value to a previous revision using put")
                .arguments(
                        bucket().asRequired(),
                        key().asRequired(),
                        PositionalArgument.of(ValueType.UINT64, "revision", "The revision to revert to")
                                .asRequired())
                .flags(CliFlag.negatable("force", "Force reverting without prompting"))
                .action(KvKeyActions::revert);
    }

    private static CliCommand<CliAction> watch() {
        return CliCommand.<CliAction>named("watch", "Watch the bucket or a specific key for updated")
                .arguments(bucket().asRequired(), key())
                .flags(
                        CliFlag.bool("history", "Includes historic values"),
                        CliFlag.negatable("deletes", "Includes deletes in watched values")
                                .withDefault("true"),
                        CliFlag.bool("updates", "Only show new values written"),
                        CliFlag.of(ValueType.UINT64, "revision", "Starts from a certain revision"))
                .action(KvKeyActions::watch);
    }

    private static CliCommand<CliAction> ls() {
        return CliCommand.<CliAction>named("ls", "List available buckets or the keys in a bucket")
                .aliases("list")
                .arguments(PositionalArgument.string("bucket", "The bucket to list the keys"), key())
                .flags(
                        CliFlag.bool("names", "Show just the bucket names").withShortName('n'),
                        CliFlag.bool("verbose", "Show detailed info about the key")
                                .withShortName('v'),
                        CliFlag.bool(
                                "display-value", "Display value in verbose output (has no effect without 'verbose')"))
                .action(KvBucketActions::ls);
    }

    private static PositionalArgument bucket() {
        return PositionalArgument.string("bucket", "The bucket to act on");
    }

    private static PositionalArgument key() {
        return PositionalArgument.string("key", "The key to act on");
    }

    private static PositionalArgument value() {
        return PositionalArgument.string("value", "The value to store, when empty reads STDIN");
    }

    private static CliFlag force() {
        return CliFlag.bool("force", "Act without confirmation").withShortName('f');
    }

    private static CliFlag ttl(String help) {
        return CliFlag.of(ValueType.DURATION, "ttl", help).withPlaceholder("DURATION");
    }

    private static List<CliFlag> configFlags(boolean edit) {
        List<CliFlag> flags = new ArrayList<>();
        flags.add(CliFlag.string("description", "A description for the bucket"));
        flags.add(CliFlag.string("history", "How many historic values to keep per key")
                .withPlaceholder("1")
                .withDefault("1"));
        if (!edit) {
            flags.add(CliFlag.choice("storage", "Storage backend to use (file, memory)", "file", "f", "memory", "m"));
        }
        flags.add(ttl("How long to keep values for"));
        flags.add(CliFlag.of(ValueType.DURATION, "marker-ttl", "Enables Per-Key TTLs and Limit Markers")
                .withPlaceholder("DURATION"));
        flags.add(CliFlag.of(ValueType.UINT64, "replicas", "How many replicas of the data to store")
                .withDefault("1"));
        flags.add(CliFlag.string("max-value-size", "Maximum size for any single value")
                .withPlaceholder("BYTES"));
        flags.add(
                CliFlag.string("max-bucket-size", "Maximum size for the bucket").withPlaceholder("BYTES"));
        flags.add(CliFlag.string("tags", "Place the bucket on servers that has specific tags")
                .asRepeatable());
        flags.add(CliFlag.string("cluster", "Place the bucket on a specific cluster"));
        flags.add(CliFlag.negatable("compress", "Compress the bucket data"));
        flags.add(CliFlag.of(ValueType.KEY_VALUE, "metadata", "Adds metadata to the stream")
                .withPlaceholder("META"));
        flags.add(CliFlag.string("republish-source", "Republish messages to --republish-destination")
                .withPlaceholder("SRC"));
        flags.add(CliFlag.string("republish-destination", "Republish destination for messages in --republish-source")
                .withPlaceholder("DEST"));
        flags.add(CliFlag.bool("republish-headers", "Republish only message headers, no bodies"));
        if (edit) {
            flags.add(CliFlag.negatable("no-mirror", "Removes mirror configuration from a bucket"));
        } else {
            flags.add(CliFlag.string("mirror", "Creates a mirror of a different bucket"));
            flags.add(CliFlag.string("mirror-domain", "When mirroring find the bucket in a different domain"));
        }
        flags.add(CliFlag.string("source", "Source from a different bucket")
                .withPlaceholder("BUCKET")
                .asRepeatable());
        return flags;
    }
}
