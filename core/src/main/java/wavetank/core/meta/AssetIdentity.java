package wavetank.core.meta;

import java.time.Instant;

/**
 * The creation time and group name of a stream or consumer, which distinguish it from earlier and later assets of the
 * same name.
 */
public record AssetIdentity(Instant created, String group) {
    /**
     * Returns whether the asset was deleted and created again. Both fields must differ, because a scale-up also renames
     * the group.
     */
    public boolean isDifferentAsset(AssetIdentity other) {
        return !created.equals(other.created) && !group.equals(other.group);
    }
}
