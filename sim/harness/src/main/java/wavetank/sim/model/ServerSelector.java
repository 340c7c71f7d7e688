package wavetank.sim.model;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An expression that selects servers. It is resolved against the cluster state each time it is used. */
public sealed interface ServerSelector {
    /** Returns the selector in scenario syntax. */
    String text();

    /** A server by name. A name that is also a keyword or a fault id is written as {@code server NAME}. */
    record Server(String name) implements ServerSelector {
        private static final Pattern KEYWORD =
                Pattern.compile("one|minority|majority|all|halves|bridge|majorities-ring|F\\d+");

        @Override
        public String text() {
            return KEYWORD.matcher(name).matches() ? "server " + name : name;
        }
    }

    /** The ordered union of several selectors. */
    record Union(List<ServerSelector> members) implements ServerSelector {
        public Union {
            members = List.copyOf(members);
        }

        @Override
        public String text() {
            return formatList(members);
        }
    }

    /** One random server. */
    record One() implements ServerSelector {
        @Override
        public String text() {
            return "one";
        }
    }

    /** Between 1 and floor((n−1)/2) random servers. */
    record Minority() implements ServerSelector {
        @Override
        public String text() {
            return "minority";
        }
    }

    /** floor(n/2)+1 random servers. */
    record Majority() implements ServerSelector {
        @Override
        public String text() {
            return "majority";
        }
    }

    record All() implements ServerSelector {
        @Override
        public String text() {
            return "all";
        }
    }

    /** A random choice among the given selectors. */
    record AnyOf(List<ServerSelector> members) implements ServerSelector {
        public AnyOf {
            members = List.copyOf(members);
        }

        @Override
        public String text() {
            return "any of " + formatList(members);
        }
    }

    record LeaderOf(GroupRef group) implements ServerSelector {
        @Override
        public String text() {
            return group instanceof GroupRef.Meta ? "meta leader" : "leader of " + group.text();
        }
    }

    /** One random follower of the group. */
    record OneFollowerOf(GroupRef group) implements ServerSelector {
        @Override
        public String text() {
            return "one follower of " + group.text();
        }
    }

    record FollowersOf(GroupRef group) implements ServerSelector {
        @Override
        public String text() {
            return "followers of " + group.text();
        }
    }

    record ReplicasOf(GroupRef group) implements ServerSelector {
        @Override
        public String text() {
            return "replicas of " + group.text();
        }
    }

    record NonReplicasOf(GroupRef group) implements ServerSelector {
        @Override
        public String text() {
            return "non-replicas of " + group.text();
        }
    }

    record InCluster(String cluster) implements ServerSelector {
        @Override
        public String text() {
            return "cluster " + cluster;
        }
    }

    record Tagged(String tag) implements ServerSelector {
        @Override
        public String text() {
            return "tag " + tag;
        }
    }

    /** The servers selected by the most recent action. */
    record PreviousSelection() implements ServerSelector {
        @Override
        public String text() {
            return "that server";
        }
    }

    /** The servers that an earlier entry labeled with {@code as: name}. */
    record Labeled(String name) implements ServerSelector {
        @Override
        public String text() {
            return "$" + name;
        }
    }

    record AllBut(ServerSelector excluded) implements ServerSelector {
        @Override
        public String text() {
            return "all but " + excluded.text();
        }
    }

    private static String formatList(List<ServerSelector> members) {
        return members.stream().map(ServerSelector::text).collect(Collectors.joining(", ", "[", "]"));
    }
}
