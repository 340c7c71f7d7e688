package wavetank.sim.serve;

import wavetank.sim.json.WireJson;

/**
 * The result of a control command.
 *
 * @param isOk whether the command succeeded
 * @param text the command's output, or the error message
 */
public record ControlResponse(boolean isOk, String text) {
    static ControlResponse ok(String text) {
        return new ControlResponse(true, text);
    }

    static ControlResponse error(String text) {
        return new ControlResponse(false, text);
    }

    /** Returns the JSON that is sent to the requester. */
    byte[] toJson() {
        return isOk ? WireJson.ok(text) : WireJson.error(text);
    }
}
