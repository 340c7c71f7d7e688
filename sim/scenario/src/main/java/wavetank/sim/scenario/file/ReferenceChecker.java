package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.Condition;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.scenario.phrase.SelectorParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.ParseContext;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * Validator for the names used in selectors, conditions and expectations. The checks are deferred until the whole file
 * has been parsed.
 */
final class ReferenceChecker {
    /**
     * Text that identifies a restore command. Such a command can create a stream with any name, because the name is
     * read from the backup.
     */
    private static final String RESTORE_COMMAND_MARKER = " restore ";

    private final ParseContext context;
    private final Function<String, SourceLocation> locator;

    /** Creates a checker. {@code locator} maps a name to its location in the file. */
    ReferenceChecker(ParseContext context, Function<String, SourceLocation> locator) {
        this.context = context;
        this.locator = locator;
    }

    static ReferenceChecker forNode(YamlNode value) {
        return new ReferenceChecker(value.context(), value::locationOf);
    }

    void checkSelector(ServerSelector selector) {
        if (selector instanceof ServerSelector.Server server) {
            checkServer(server.name());
        } else if (selector instanceof ServerSelector.Union union) {
            union.members().forEach(this::checkSelector);
        } else if (selector instanceof ServerSelector.AnyOf any) {
            any.members().forEach(this::checkSelector);
        } else if (selector instanceof ServerSelector.AllBut allBut) {
            checkSelector(allBut.excluded());
        } else if (selector instanceof ServerSelector.LeaderOf leader) {
            checkGroup(leader.group());
        } else if (selector instanceof ServerSelector.OneFollowerOf follower) {
            checkGroup(follower.group());
        } else if (selector instanceof ServerSelector.FollowersOf followers) {
            checkGroup(followers.group());
        } else if (selector instanceof ServerSelector.ReplicasOf replicas) {
            checkGroup(replicas.group());
        } else if (selector instanceof ServerSelector.NonReplicasOf nonReplicas) {
            checkGroup(nonReplicas.group());
        } else if (selector instanceof ServerSelector.InCluster inCluster) {
            checkReference(NameKind.CLUSTER, inCluster.cluster());
        } else if (selector instanceof ServerSelector.Tagged tagged) {
            checkTag(tagged.tag());
        } else if (selector instanceof ServerSelector.Labeled labeled) {
            checkLabel(labeled.name());
        } else if (selector instanceof ServerSelector.PreviousSelection) {
            checkThatServerSelector();
        }
    }

    void checkGroup(GroupRef group) {
        if (group instanceof GroupRef.Stream stream) {
            checkStream(stream.name());
        } else if (group instanceof GroupRef.Consumer consumer) {
            checkStream(consumer.stream());
            checkAsset(NameKind.CONSUMER, GroupRef.streamName(consumer.text()), consumer.name());
        }
    }

    void checkStream(String reference) {
        String name = GroupRef.streamName(reference);
        if (!name.equals(reference)) {
            checkReference(NameKind.ACCOUNT, reference.substring(0, reference.indexOf('/')));
        }
        checkAsset(NameKind.STREAM, name, name);
    }

    void checkCondition(Condition condition) {
        if (condition instanceof Condition.And and) {
            and.parts().forEach(this::checkCondition);
        } else if (condition instanceof Condition.HasLeader c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.HasNoLeader c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.CanCommit c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.CannotCommit c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.HasConverged c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.LeaderIs c) {
            checkGroup(c.group());
            checkSelector(c.server());
        } else if (condition instanceof Condition.LeaderChanged c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.IsCurrent c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.ReplicaLags c) {
            checkSelector(c.server());
            checkGroup(c.group());
        } else if (condition instanceof Condition.HasReplicas c) {
            checkGroup(c.group());
        } else if (condition instanceof Condition.HoldsReplicas c) {
            checkSelector(c.servers());
        } else if (condition instanceof Condition.IsOnline c) {
            checkSelector(c.servers());
        } else if (condition instanceof Condition.IsOffline c) {
            checkSelector(c.server());
        } else if (condition instanceof Condition.HasMessages c) {
            checkStream(c.stream());
        }
    }

    void checkExpectation(Expectation expectation) {
        if (expectation instanceof Expectation.ConditionHolds e) {
            checkCondition(e.condition());
        } else if (expectation instanceof Expectation.LossLimitedToWindowBeforeFault e) {
            checkFault(e.fault());
        } else if (expectation instanceof Expectation.LeaderChanges e) {
            checkGroup(e.group());
        } else if (expectation instanceof Expectation.NewLeaderWithin e) {
            checkGroup(e.group());
        } else if (expectation instanceof Expectation.ReplicasEqual e) {
            checkStream(e.stream());
        } else if (expectation instanceof Expectation.AckCountDuringFault e) {
            checkSelector(e.servers());
            checkFault(e.fault());
        } else if (expectation instanceof Expectation.OutputContains e) {
            checkTemplate(e.text());
        } else if (expectation instanceof Expectation.CommandFails e) {
            e.text().ifPresent(this::checkTemplate);
        } else if (expectation instanceof Expectation.MinimumPassRate e) {
            checkExpectation(e.expectation());
            SourceLocation location = locator.apply("% of seeds");
            context.defer(
                    location,
                    s -> problemIf(
                            !s.seeds().isMultiple(), "'% of seeds' requires several seeds, such as 'seed: 1..100'"));
        }
    }

    void checkTemplate(TextTemplate template) {
        for (TextTemplate.Part part : template.parts()) {
            if (part instanceof TextTemplate.Placeholder placeholder) {
                checkSelector(placeholder.selector());
            }
        }
    }

    private void checkServer(String name) {
        context.defer(
                locator.apply(name),
                s -> problemIf(!context.isDeclared(NameKind.SERVER, name), unknownServerMessage(name)));
    }

    private String unknownServerMessage(String name) {
        String defaultMessage = context.unknownNameMessage(NameKind.SERVER, name);
        Optional<String> suggestion = Optional.of("$" + name)
                .filter(label -> context.labels().contains(name))
                .or(() -> Optional.of("cluster " + name).filter(c -> context.isDeclared(NameKind.CLUSTER, name)))
                .or(() -> SelectorParser.exampleStartingWith(name))
                .or(() -> SpellingSuggester.nearest(name, SelectorParser.keywords()));
        return suggestion
                .map(candidate -> "unknown server '" + name + "' (did you mean '" + candidate + "'?)")
                .orElse(defaultMessage);
    }

    private void checkReference(NameKind kind, String name) {
        context.requireDeclared(kind, name, locator.apply(name));
    }

    /**
     * Checks that a stream or consumer is declared. An undeclared name is accepted if a command in the timeline
     * mentions it or restores a backup, because that command may create the stream or consumer.
     */
    private void checkAsset(NameKind kind, String name, String displayName) {
        context.defer(
                locator.apply(displayName),
                s -> context.isDeclared(kind, name) || mayBeCreatedByCommand(s, displayName)
                        ? Optional.empty()
                        : Optional.of(context.unknownNameMessage(kind, name)));
    }

    private static boolean mayBeCreatedByCommand(Scenario scenario, String name) {
        return commandTexts(scenario).stream()
                .anyMatch(text -> text.contains(name) || text.contains(RESTORE_COMMAND_MARKER));
    }

    /** Returns the text of all {@code run} commands and API requests in the timeline. */
    static List<String> commandTexts(Scenario scenario) {
        return scenario.timeline().stream()
                .flatMap(entry -> entry.action().stream())
                .map(ReferenceChecker::commandText)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String commandText(Action action) {
        if (action instanceof Action.Run run) {
            return run.command().text();
        } else if (action instanceof ClientAction.Request request) {
            return request.subject() + " " + request.payload().text();
        }
        return action instanceof Action.Api api
                ? api.requestSubject().text() + " " + api.body().text()
                : "";
    }

    private void checkTag(String tag) {
        context.defer(
                locator.apply(tag),
                s -> problemIf(
                        s.topology().servers().stream().noneMatch(server -> hasTag(server.tags(), tag))
                                && !addsServerWithTag(s, tag),
                        "no server has the tag '" + tag + "'"));
    }

    /** Returns whether the list contains the tag, ignoring case as NATS does. */
    private static boolean hasTag(List<String> tags, String tag) {
        return tags.stream().anyMatch(tag::equalsIgnoreCase);
    }

    private static boolean addsServerWithTag(Scenario scenario, String tag) {
        return scenario.timeline().stream()
                .anyMatch(entry ->
                        entry.action().orElse(null) instanceof Action.AddServer add && hasTag(add.tags(), tag));
    }

    private void checkLabel(String name) {
        SourceLocation location = locator.apply(name);
        context.defer(location, s -> {
            if (!context.labels().contains(name)) {
                String suggestion = SpellingSuggester.didYouMean(name, context.labels());
                return Optional.of("unknown label '$" + name + "'"
                        + (suggestion.isEmpty() ? " (declare it in an entry with 'as: " + name + "')" : suggestion));
            }
            boolean isDeclaredEarlier =
                    isPrecededBy(s, location, entry -> entry.label().equals(Optional.of(name)));
            return problemIf(
                    !isDeclaredEarlier, "'$" + name + "' is used before an entry declares it with 'as: " + name + "'");
        });
    }

    private void checkThatServerSelector() {
        SourceLocation location = locator.apply("that server");
        context.defer(
                location,
                s -> problemIf(
                        !isPrecededBy(s, location, entry -> TimelineParser.selectsServers(entry.action())),
                        "'that server' requires an earlier action that selects servers"));
    }

    /**
     * Returns whether a timeline entry that matches the predicate comes before the location in the file. If the
     * location is outside the timeline, every entry counts as earlier. If it is in an entry's {@code expect} list, that
     * entry also counts as earlier.
     */
    private boolean isPrecededBy(Scenario scenario, SourceLocation location, Predicate<TimelineEntry> predicate) {
        Optional<ParseContext.Span> enclosing = context.entrySpans().stream()
                .filter(span -> span.contains(location))
                .findFirst();
        return scenario.timeline().stream()
                .filter(predicate)
                .anyMatch(entry -> enclosing.isEmpty()
                        || entry.location().compareTo(enclosing.get().start()) < 0
                        || (entry.location().equals(enclosing.get().start()) && isInExpect(entry, location)));
    }

    private static boolean isInExpect(TimelineEntry entry, SourceLocation location) {
        return !entry.expect().isEmpty() && entry.expect().get(0).location().compareTo(location) <= 0;
    }

    void checkFault(String id) {
        context.defer(locator.apply(id), s -> {
            long faultCount = s.timeline().stream()
                    .filter(entry -> entry.action().orElse(null) instanceof Action.Fault)
                    .count();
            boolean faultCountIsUnknown = s.nemesis().isPresent()
                    || !s.faults().isEmpty()
                    || s.timeline().stream().anyMatch(entry -> entry.trigger() instanceof Trigger.Every);
            boolean mayExist = faultCountIsUnknown || (id.length() <= 9 && isFaultIdInRange(id, faultCount));
            return problemIf(!mayExist, "unknown fault " + id + " (faults in the timeline: " + faultCount + ")");
        });
    }

    private static boolean isFaultIdInRange(String id, long faultCount) {
        long number = Long.parseLong(id.substring(1));
        return number >= 1 && number <= faultCount;
    }

    static Optional<String> problemIf(boolean invalid, String problem) {
        return invalid ? Optional.of(problem) : Optional.empty();
    }
}
