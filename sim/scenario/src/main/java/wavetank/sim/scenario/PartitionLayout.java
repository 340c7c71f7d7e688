package wavetank.sim.scenario;

import java.util.List;

/** How a partition divides the servers. */
public sealed interface PartitionLayout {
    String text();

    /** Servers in no group form one more. */
    record Groups(List<ServerSelector> groups) implements PartitionLayout {
        public Groups {
            groups = List.copyOf(groups);
        }

        @Override
        public String text() {
            return String.join(" | ", groups.stream().map(ServerSelector::text).toList());
        }
    }

    /** A division with a name of its own. */
    record Named(FaultOptions.PartitionShape shape) implements PartitionLayout {
        @Override
        public String text() {
            return shape.keyword();
        }
    }

    /** These servers against the others. */
    record Separated(ServerSelector servers) implements PartitionLayout {
        @Override
        public String text() {
            return servers.text();
        }
    }
}
