package wavetank.sim.json.natscli;

import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.ServerInfo;

/** A client's connection, and the server that told of it. */
public record ServerConnection(ServerInfo server, ConnectionList.Entry connection) {}
