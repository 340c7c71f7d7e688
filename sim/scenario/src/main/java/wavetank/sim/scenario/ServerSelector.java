package wavetank.sim.scenario;

import java.util.List;
import java.util.stream.Collectors;

/** Chooses servers at the moment when it is needed. */
public sealed interface ServerSelector {
    /** As a file says it. */
    String text();

    record Server(String name) implements ServerSelector {
        @Override
        public String text() {
            return name;
        }
    }

    /** The union, in order. */
    record Union(List<ServerSelector> members) implements ServerSelector {
        public Union {
            members = List.copyOf(members);
        }

        @Override
        public String text() {
            return formatList(members);
        }
    }

    /** One server, by chance. */
    record One() implements ServerSelector {
        @Override
        public String text() {
            return "one";
        }
    }

    /** 1 to floor((n−1)/2) servers, by chance. */
    record Minority() implements ServerSelector {
        @Override
        public String text() {
            return "minority";
        }
    }

    /** floor(n/2)+1 servers, by chance. */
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

    /** One of these, by chance. */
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

    /** One that follows, by chance. */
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

    /** Those of the last action. */
    record ThatServer() implements ServerSelector {
        @Override
        public String text() {
            return "that server";
        }
    }

    /** Those that an entry with {@code as: name} chose. */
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
