package wavetank.sim.model;

import java.util.List;

/** The way a partition splits the servers. */
public sealed interface PartitionLayout {
    String text();

    /** Explicit groups. Servers that are not listed form an additional group. */
    record Groups(List<ServerSelector> groups) implements PartitionLayout {
        public Groups {
            groups = List.copyOf(groups);
        }

        @Override
        public String text() {
            return String.join(" | ", groups.stream().map(ServerSelector::text).toList());
        }
    }

    /** A predefined layout. */
    record Named(FaultOptions.PartitionShape shape) implements PartitionLayout {
        @Override
        public String text() {
            return shape.keyword();
        }
    }

    /** The selected servers on one side and all others on the other. */
    record Separated(ServerSelector servers) implements PartitionLayout {
        @Override
        public String text() {
            return servers.text();
        }
    }
}
