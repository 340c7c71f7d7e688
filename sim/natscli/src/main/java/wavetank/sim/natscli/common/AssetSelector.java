package wavetank.sim.natscli.common;

import java.util.List;
import java.util.Optional;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.client.AssetNames;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.format.CliStyle;

/**
 * Selects the asset (stream or consumer) that a command acts on (natscli {@code selectStream}, {@code selectConsumer}).
 * It first requests information about the named asset. If that fails for any reason, it lists the names and prompts the
 * user to choose.
 */
public final class AssetSelector {
    /** A stream name, and the stream's information if it was fetched during selection. */
    public record SelectedStream(String name, Optional<StreamInfo> info) {}

    /** A consumer name, and the consumer's information if it was fetched during selection. */
    public record SelectedConsumer(String stream, String name, Optional<ConsumerInfo> info) {}

    private final CliSession session;
    private final JsmClient api;
    private final boolean includeInternal;
    private final boolean failOnUnknownName;

    /**
     * Creates a selector.
     *
     * @param failOnUnknownName whether an unknown name is an error even in an interactive session ({@code --force} or
     *     {@code --no-select})
     */
    public AssetSelector(CliSession session, JsmClient api, boolean failOnUnknownName) {
        this.session = session;
        this.api = api;
        this.includeInternal = session.args().isTrue("all");
        this.failOnUnknownName = failOnUnknownName;
    }

    /** Selects the stream for a stream command. */
    public SelectedStream selectStream(String name) throws CommandException {
        try {
            return resolveStream(name);
        } catch (CommandException e) {
            throw e.withContext("could not pick a Stream to operate on");
        }
    }

    /** Selects the stream for a consumer command. */
    public SelectedStream selectStreamForConsumer(String name) throws CommandException {
        try {
            return resolveStream(name);
        } catch (CommandException e) {
            throw e.withContext("could not select Stream");
        }
    }

    /** Selects the stream and the consumer for a consumer command. */
    public SelectedConsumer selectConsumer(String stream, String name) throws CommandException {
        Optional<ConsumerInfo> found = findConsumer(stream, name);
        if (found.isPresent()) {
            return new SelectedConsumer(stream, name, found);
        }
        String streamName = selectStreamForConsumer(stream).name();
        try {
            return resolveConsumer(streamName, name);
        } catch (CommandException e) {
            throw e.withContext("could not select Consumer");
        }
    }

    /** Returns the consumer's information, or empty if either name is empty or the request fails. */
    public Optional<ConsumerInfo> findConsumer(String stream, String consumer) {
        if (stream.isEmpty() || consumer.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(api.consumerInfo(stream, consumer));
        } catch (CommandException e) {
            return Optional.empty();
        }
    }

    private SelectedStream resolveStream(String name) throws CommandException {
        try {
            return new SelectedStream(name, Optional.of(api.streamInfo(name)));
        } catch (CommandException ignored) {
            return resolveStreamFromList(name);
        }
    }

    private SelectedStream resolveStreamFromList(String name) throws CommandException {
        List<String> names = api.streamNames("");
        if (names.contains(name)) {
            return new SelectedStream(name, Optional.empty());
        }
        if (!session.isInteractive() && session.isModern()) {
            throw CommandException.of("cannot pick a Stream without a terminal and no Stream name supplied");
        }
        if (failOnUnknownName) {
            throw CommandException.of("unknown stream " + GoText.quote(name));
        }
        List<String> options = names.stream()
                .filter(n -> includeInternal || !AssetNames.isInternalStream(n))
                .toList();
        if (options.isEmpty()) {
            throw CommandException.of("no Streams are defined");
        }
        return new SelectedStream(session.choose("Select a Stream", options), Optional.empty());
    }

    private SelectedConsumer resolveConsumer(String stream, String name) throws CommandException {
        if (!name.isEmpty()) {
            try {
                return new SelectedConsumer(stream, name, Optional.of(api.consumerInfo(stream, name)));
            } catch (CommandException ignored) {
                return promptForConsumer(stream, name);
            }
        }
        return promptForConsumer(stream, name);
    }

    private SelectedConsumer promptForConsumer(String stream, String name) throws CommandException {
        if (failOnUnknownName) {
            throw CommandException.of("unknown consumer " + GoText.quote(stream) + " > " + GoText.quote(name));
        }
        if (!session.isInteractive() && session.style() == CliStyle.MODERN) {
            throw CommandException.of("cannot pick a Consumer without a terminal and no Consumer name supplied");
        }
        List<String> names = api.consumerNames(stream);
        if (names.isEmpty()) {
            throw CommandException.of("no Consumers are defined for Stream " + stream);
        }
        String selected = session.choose("Select a Consumer", names);
        return new SelectedConsumer(stream, selected, Optional.of(api.consumerInfo(stream, selected)));
    }
}
