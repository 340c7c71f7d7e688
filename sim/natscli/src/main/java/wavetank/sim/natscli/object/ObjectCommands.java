package wavetank.sim.natscli.object;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;

/** Command definitions (names, flags and help) of {@code nats object}. */
public final class ObjectCommands {
    private static final String HELP =
            """
            The JetStream Object store uses streams to store large objects for an indefinite period or a per-bucket configured TTL.
            """;

    private ObjectCommands() {}

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("object", "Interacts with a JetStream based Object store")
                .aliases("obj")
                .longHelp(HELP)
                .lazySubcommands(ObjectCommands::commands);
    }

    private static List<CliCommand<CliAction>> commands() {
        return List.of(
                CliCommand.<CliAction>named("add", "Adds a new Object Store Bucket")
                        .arguments(bucket().asRequired())
                        .flags(configFlags(false))
                        .action(ObjectBucketActions::add),
                CliCommand.<CliAction>named("edit", "Edit an existing Object Store Bucket")
                        .arguments(bucket().asRequired())
                        .flags(configFlags(true))
                        .action(ObjectBucketActions::edit),
                put(),
                CliCommand.<CliAction>named("del", "Deletes a file or bucket from the store")
                        .aliases("rm")
                        .arguments(bucket().asRequired(), file("The file to retrieve"))
                        .flags(force("Act without confirmation"))
                        .action(ObjectBucketActions::del),
                CliCommand.<CliAction>named("get", "Retrieves a file from the store")
                        .arguments(
                                bucket().asRequired(),
                                file("The file to retrieve").asRequired())
                        .flags(
                                CliFlag.string("output", "Override the output file name")
                                        .withShortName('O'),
                                progress(),
                                force("Act without confirmation"))
                        .action(ObjectActions::get),
                CliCommand.<CliAction>named("info", "Get information about a bucket or object")
                        .aliases("show", "i")
                        .arguments(bucket(), file("The file to retrieve"))
                        .action(ObjectBucketActions::info),
                CliCommand.<CliAction>named("ls", "List buckets or contents of a specific bucket")
                        .arguments(bucket())
                        .flags(CliFlag.bool("names", "When listing buckets, show just the bucket names")
                                .withShortName('n'))
                        .action(ObjectBucketActions::ls),
                CliCommand.<CliAction>named("seal", "Seals a bucket preventing further updates")
                        .arguments(bucket().asRequired())
                        .flags(force("Force sealing without prompting"))
                        .action(ObjectBucketActions::seal),
                CliCommand.<CliAction>named("watch", "Watch a bucket for changes")
                        .arguments(bucket().asRequired())
                        .action(ObjectActions::watch));
    }

    private static CliCommand<CliAction> put() {
        return CliCommand.<CliAction>named("put", "Puts a file into the store")
                .arguments(bucket().asRequired(), file("The file to put"))
                .flags(
                        CliFlag.string("name", "Override the name supplied to the object store"),
                        CliFlag.string("description", "Sets an optional description for the object"),
                        CliFlag.string("header", "Adds headers to the object using K:V format")
                                .withShortName('H')
                                .asRepeatable(),
                        CliFlag.of(ValueType.UINT32, "chunk-size", "Sets the chunk size for the file"),
                        progress(),
                        force("Act without confirmation"))
                .action(ObjectActions::put);
    }

    private static PositionalArgument bucket() {
        return PositionalArgument.string("bucket", "The bucket to act on");
    }

    private static PositionalArgument file(String help) {
        return PositionalArgument.string("file", help);
    }

    private static CliFlag force(String help) {
        return CliFlag.bool("force", help).withShortName('f');
    }

    /** Defines {@code --progress}, which is accepted but has no effect. */
    private static CliFlag progress() {
        return CliFlag.negatable("progress", "Disable progress bars").withDefault("true");
    }

    private static List<CliFlag> configFlags(boolean edit) {
        List<CliFlag> flags = new ArrayList<>(List.of(
                CliFlag.of(ValueType.DURATION, "ttl", "How long to keep objects for"),
                CliFlag.of(ValueType.UINT64, "replicas", "How many replicas of the data to store")
                        .withDefault("1"),
                CliFlag.string("max-bucket-size", "Maximum size for the bucket"),
                CliFlag.string("description", "A description for the bucket")));
        if (!edit) {
            flags.add(CliFlag.choice("storage", "Storage backend to use (file, memory)", "file", "f", "memory", "m"));
        }
        flags.addAll(List.of(
                CliFlag.string("tags", "Place the store on servers that has specific tags")
                        .asRepeatable(),
                CliFlag.string("cluster", "Place the store on a specific cluster"),
                CliFlag.of(ValueType.KEY_VALUE, "metadata", "Adds metadata to the bucket")
                        .withPlaceholder("META"),
                CliFlag.negatable("compress", "Compress the bucket data")));
        return flags;
    }
}
