package wavetank.sim.natscli.args;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A command: its words, what it takes, what is under it. Built by chaining once, read-only afterwards.
 *
 * @param <A> what runs it
 */
public final class CliCommand<A> {
    private final String name;
    private final String help;
    private final List<String> aliases = new ArrayList<>();
    private final List<PositionalArgument> arguments = new ArrayList<>();
    private final List<CliFlag> flags = new ArrayList<>();
    private final List<CliCommand<A>> subcommands = new ArrayList<>();

    /** Makes more of them; null: all are there. */
    private @Nullable Supplier<List<CliCommand<A>>> lazySubcommands;

    private String longHelp = "";
    private final List<String> requiredFlags = new ArrayList<>();
    private boolean hidden;
    private boolean ignoresUnknownFlags;
    private @Nullable A action;

    private CliCommand(String name, String help) {
        this.name = name;
        this.help = help;
    }

    public static <A> CliCommand<A> named(String name, String help) {
        return new CliCommand<>(name, help);
    }

    public CliCommand<A> aliases(String... names) {
        aliases.addAll(Arrays.asList(names));
        return this;
    }

    public CliCommand<A> arguments(PositionalArgument... added) {
        arguments.addAll(Arrays.asList(added));
        return this;
    }

    public CliCommand<A> flags(CliFlag... added) {
        flags.addAll(Arrays.asList(added));
        return this;
    }

    public CliCommand<A> flags(List<CliFlag> added) {
        flags.addAll(added);
        return this;
    }

    /** Names of flags that must be given. */
    public CliCommand<A> requireFlags(String... names) {
        requiredFlags.addAll(Arrays.asList(names));
        return this;
    }

    public CliCommand<A> subcommand(CliCommand<A> child) {
        subcommands.add(child);
        return this;
    }

    /** These follow the others, and are made when somebody asks for any: of a tool's commands, one is run. */
    public CliCommand<A> subcommand(Supplier<List<CliCommand<A>>> children) {
        lazySubcommands = children;
        return this;
    }

    /** Text between the first lines and the tables of help. */
    public CliCommand<A> longHelp(String text) {
        longHelp = text;
        return this;
    }

    public CliCommand<A> hide() {
        hidden = true;
        return this;
    }

    /** Flags that it does not know are passed over. */
    public CliCommand<A> ignoreUnknownFlags() {
        ignoresUnknownFlags = true;
        return this;
    }

    public CliCommand<A> action(A handler) {
        action = handler;
        return this;
    }

    public String name() {
        return name;
    }

    String help() {
        return help;
    }

    String longHelp() {
        return longHelp;
    }

    /** Whether help does not show it. */
    public boolean isHidden() {
        return hidden;
    }

    boolean ignoresUnknownFlags() {
        return ignoresUnknownFlags;
    }

    List<String> aliases() {
        return aliases;
    }

    List<PositionalArgument> arguments() {
        return arguments;
    }

    List<String> requiredFlags() {
        return requiredFlags;
    }

    List<CliFlag> flags() {
        return flags;
    }

    /** The commands under this one, in the order of help. */
    public List<CliCommand<A>> subcommands() {
        Supplier<List<CliCommand<A>>> supplier = lazySubcommands;
        if (supplier != null) {
            lazySubcommands = null;
            subcommands.addAll(supplier.get());
        }
        return subcommands;
    }

    @Nullable
    A action() {
        return action;
    }

    /** The command under this one of that name or alias, or null. */
    public @Nullable CliCommand<A> findSubcommand(String nameOrAlias) {
        for (CliCommand<A> child : subcommands()) {
            if (child.name.equals(nameOrAlias) || child.aliases.contains(nameOrAlias)) {
                return child;
            }
        }
        return null;
    }
}
