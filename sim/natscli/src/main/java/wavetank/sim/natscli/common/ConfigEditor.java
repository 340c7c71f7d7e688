package wavetank.sim.natscli.common;

import java.io.IOException;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** Support for {@code --interactive}: opens a configuration as YAML in {@code $EDITOR}. */
public final class ConfigEditor {
    private static final DumpSettings YAML =
            DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build();

    private static final DumpSettings JSON = DumpSettings.builder()
            .setDefaultFlowStyle(FlowStyle.FLOW)
            .setDefaultScalarStyle(ScalarStyle.JSON_SCALAR_STYLE)
            .build();

    private ConfigEditor() {}

    public static StreamConfig edit(CliSession session, StreamConfig config) throws CommandException {
        return ConfigFiles.parseStreamConfig(edit(session, ConfigFiles.toJson(config)));
    }

    public static ConsumerConfig edit(CliSession session, ConsumerConfig config) throws CommandException {
        return ConfigFiles.parseConsumerConfig(edit(session, ConfigFiles.toJson(config)));
    }

    private static String edit(CliSession session, String json) throws CommandException {
        String editor = session.getenv("EDITOR");
        if (editor.isEmpty()) {
            throw CommandException.of("set EDITOR environment variable to your chosen editor");
        }
        Load load = new Load(LoadSettings.builder().build());
        try {
            String text = session.programs().edit(editor, new Dump(YAML).dumpToString(load.loadFromString(json)));
            return new Dump(JSON).dumpToString(load.loadFromString(text));
        } catch (IOException | YamlEngineException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }
}
