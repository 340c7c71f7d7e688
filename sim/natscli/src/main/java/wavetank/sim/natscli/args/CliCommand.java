package wavetank.sim.natscli.args;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A command with its aliases, arguments, flags and subcommands. It is configured once through chained calls and only
 * read afterwards.
 *
 * @param <A> type of the action that runs the command
 */
public final class CliCommand<A> {
    private final String name;
    private final String help;
    private final List<String> aliases = new ArrayList<>();
    private final List<PositionalArgument> arguments = new ArrayList<>();
    private final List<CliFlag> flags = new ArrayList<>();
    private final List<CliCommand<A>> subcommands = new ArrayList<>();

    /** Supplier of subcommands that have not been built yet; null if there are none. */
    private @Nullable Supplier<List<CliCommand<A>>> lazySubcommands;

    private String longHelp = "";
    private @Nullable String helpPage;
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

    /** Marks the named flags as required. */
    public CliCommand<A> requireFlags(String... names) {
        requiredFlags.addAll(Arrays.asList(names));
        return this;
    }

    public CliCommand<A> subcommand(CliCommand<A> child) {
        subcommands.add(child);
        return this;
    }

    /** Appends subcommands that are built on first use, so an invocation does not build the whole tree. */
    public CliCommand<A> lazySubcommands(Supplier<List<CliCommand<A>>> children) {
        lazySubcommands = children;
        return this;
    }

    /** Sets the text that the help page shows between the summary and the lists of arguments, subcommands and flags. */
    public CliCommand<A> longHelp(String text) {
        longHelp = text;
        return this;
    }

    public CliCommand<A> hide() {
        hidden = true;
        return this;
    }

    /** Sets a fixed text to print instead of the generated help page. */
    public CliCommand<A> replaceHelpPage(String text) {
        helpPage = text;
        return this;
    }

    /** Makes the parser ignore unknown flags. */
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

    @Nullable
    String helpPage() {
        return helpPage;
    }

    /** Returns whether the help omits this command. */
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

    /** Returns the subcommands in help order. */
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

    /** Returns the subcommand with the given name or alias, or null. */
    public @Nullable CliCommand<A> findSubcommand(String nameOrAlias) {
        for (CliCommand<A> child : subcommands()) {
            if (child.name.equals(nameOrAlias) || child.aliases.contains(nameOrAlias)) {
                return child;
            }
        }
        return null;
    }
}
