package wavetank.core.placement;

import java.util.List;

/** The selected peers, or the reasons why placement failed. */
public sealed interface PlacementResult {
    /** The selected peers, starting with the existing ones. */
    record Placed(List<Integer> peers) implements PlacementResult {}

    record Rejected(PlacementError error) implements PlacementResult {}
}
