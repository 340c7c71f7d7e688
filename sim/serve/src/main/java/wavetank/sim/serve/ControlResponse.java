package wavetank.sim.serve;

import wavetank.sim.json.WireJson;

/**
 * How a control request ended.
 *
 * @param text what was done, or what is wrong
 */
public record ControlResponse(boolean isOk, String text) {
    static ControlResponse ok(String text) {
        return new ControlResponse(true, text);
    }

    static ControlResponse error(String text) {
        return new ControlResponse(false, text);
    }

    /** As it is sent to whoever asked. */
    byte[] toJson() {
        return isOk ? WireJson.ok(text) : WireJson.error(text);
    }
}
