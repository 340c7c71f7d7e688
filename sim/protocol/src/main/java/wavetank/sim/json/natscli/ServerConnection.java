package wavetank.sim.json.natscli;

import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.ServerInfo;

/** A client connection and the server that reported it. */
public record ServerConnection(ServerInfo server, ConnectionList.Entry connection) {}
