#!/usr/bin/env python3
"""Sends the requests in a TSV file to real servers and records their responses in the same file.

    capture.py sim/testdata/run/captured/reads.tsv               # three servers
    capture.py standalone sim/testdata/run/captured/standalone.tsv    # one standalone server

Each line has four tab-separated fields: subject, headers ("A: b|C: d"), body and response. The response is overwritten.
A line "wait<tab>ms" waits. A subject of the form "subject@id.flow.gap.sequence.operation" sends a message of a fast
batch; its response is everything received between the previous message and 0.3 s after this one. Values that depend
on timing are removed, as in CapturedResponseChecker. The response is "ok" for a created consumer, and
"no responders" or "timeout" if none arrived.

Requires nats-server 2.14.5 on the PATH, and nats-py.
"""

import asyncio
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import nats

PORTS = (24222, 24223, 24224)
CONFIG = """
server_name: n{n}
listen: 127.0.0.1:{port}
jetstream {{ store_dir: "{dir}/n{n}", max_file_store: 1TB, max_memory_store: 1TB }}
{cluster}
accounts {{
  SYS: {{ users: [{{ user: sys, password: sys }}] }}
  APP: {{ jetstream: enabled, users: [{{ user: app, password: app }}] }}
}}
system_account: SYS
"""


def without_timestamps(part):
    text = json.dumps(part, separators=(",", ":"), ensure_ascii=False)
    return json.loads(re.sub(r'"\d{4}-\d\d-\d\dT[\d:.]+Z"', '"T"', text))


def normalize(response):
    """Returns the response without the values that depend on leadership or timing."""
    kind = response.get("type", "")
    if "error" in response:
        return response["error"]
    if kind.endswith("consumer_create_response"):
        return "ok"
    if kind.endswith("stream_info_response"):
        return without_timestamps(response["state"])
    if kind.endswith(("consumer_reset_response", "consumer_info_response")):
        return without_timestamps([response["delivered"], response["ack_floor"], response["num_pending"]])
    if "message" in response:
        return {key: value for key, value in response["message"].items() if key != "time"}
    if "config" in response:
        config = response["config"]
        for key in ("_nats.ver", "_nats.level"):
            config.get("metadata", {}).pop(key, None)
        return config
    return response


class FastBatchPublisher:
    """A client that publishes fast batches."""

    async def listen(self, client):
        self.client = client
        self.inbox = client.new_inbox()
        self.subscription = await client.subscribe(f"{self.inbox}.>")

    async def publish(self, subject, fields, body):
        """Returns the messages received since the previous publish."""
        received = []
        subject, batch_tokens = subject.split("@")
        await self.client.publish(subject, body.encode(), reply=f"{self.inbox}.{batch_tokens}.$FI", headers=fields)
        await asyncio.sleep(0.3)
        while self.subscription.pending_msgs:
            received.append((await self.subscription.next_msg()).data.decode())
        return " ".join(received)


async def send(client, batches, line):
    parts = line.split("\t")
    if parts[0] == "wait":
        await asyncio.sleep(int(parts[1]) / 1000)
        return line
    subject, headers, body = parts[:3]
    fields = dict(field.split(": ", 1) for field in headers.split("|") if field) or None
    if "@" in subject:
        return "\t".join([subject, headers, body, await batches.publish(subject, fields, body)])
    try:
        reply = await client.request(subject, body.encode(), timeout=5, headers=fields)
    except nats.errors.NoRespondersError:
        return "\t".join([subject, headers, body, "no responders"])
    except nats.errors.TimeoutError:
        return "\t".join([subject, headers, body, "timeout"])
    result = normalize(json.loads(reply.data))
    if ".STREAM.CREATE." in subject or ".STREAM.UPDATE." in subject:
        await asyncio.sleep(0.3)
    text = result if result == "ok" else json.dumps(result, separators=(",", ":"), ensure_ascii=False)
    return "\t".join([subject, headers, body, text])


def start_servers(store, ports):
    """Starts one real server per port. Several servers form a cluster."""
    routes = ", ".join(f'"nats://127.0.0.1:{port + 1000}"' for port in ports)
    for n, port in enumerate(ports, 1):
        config = Path(store) / f"n{n}.conf"
        cluster = f"cluster {{ name: C1, listen: 127.0.0.1:{port + 1000}, routes: [{routes}] }}" if len(ports) > 1 else ""
        config.write_text(CONFIG.format(n=n, port=port, cluster=cluster, dir=store))
        yield subprocess.Popen(["nats-server", "-c", config], stderr=subprocess.DEVNULL)


async def connect_when_ready():
    for _ in range(60):
        await asyncio.sleep(1)
        try:
            client = await nats.connect(f"nats://app:app@127.0.0.1:{PORTS[0]}", allow_reconnect=False)
            await client.jetstream().account_info()
            return client
        except Exception:  # the server is not ready
            continue
    raise SystemExit("timed out waiting for the servers to become ready")


async def capture(files, size):
    with tempfile.TemporaryDirectory() as store:
        servers = list(start_servers(store, PORTS[:size]))
        try:
            client = await connect_when_ready()
            batches = FastBatchPublisher()
            await batches.listen(client)
            for file in files:
                recorded = [await send(client, batches, line) for line in Path(file).read_text().splitlines()]
                Path(file).write_text("".join(line + "\n" for line in recorded))
            await client.close()
        finally:
            for server in servers:
                server.terminate()
                server.wait()


if __name__ == "__main__":
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    standalone = sys.argv[1] == "standalone"
    asyncio.run(capture(sys.argv[2 if standalone else 1 :], 1 if standalone else 3))
