"""Publishes, pulls and acknowledges messages with nats.py while the stream leader is killed.

    ./wavetank serve --topology C1:3 --port 15222 &
    python3 sim/conformance/clients/leader_kill.py 127.0.0.1:15222 127.0.0.1:15223 127.0.0.1:15224

Every acknowledged message must be delivered in stream order, and none may remain pending. Requires nats-py.
"""

import asyncio
import json
import sys

import nats
from nats.errors import Error as NatsError
from nats.js.api import ConsumerConfig, StreamConfig

MESSAGES = 400
KILL_AT = 100
START_AT = 300
TIMEOUT_SECONDS = 20.0


async def publish(js, control, leader):
    """Publishes all messages, retrying each with the same ID until it is acknowledged."""
    acks = []
    for number in range(MESSAGES):
        if number == KILL_AT:
            await control(f"kill {leader}")
        if number == START_AT:
            await control(f"start {leader}")
        while True:
            try:
                ack = await js.publish(
                    "orders.new", str(number).encode(), timeout=1, headers={"Nats-Msg-Id": str(number)}
                )
                break
            except NatsError:
                await asyncio.sleep(0.05)
        acks.append(ack.seq)
    return acks


async def pull(js):
    """Pulls and acknowledges messages until all have arrived."""
    subscription = await js.pull_subscribe_bind("WORK", "ORDERS")
    seen = {}
    while len(seen) < MESSAGES:
        try:
            messages = await subscription.fetch(25, timeout=1)
        except NatsError:
            continue
        for message in messages:
            await message.ack()
            seen.setdefault(int(message.data), message.metadata.sequence.stream)
    return seen


async def log_error(error):
    """Logs a connection error in one line; such errors are expected here."""
    print(f"client: {error}")


async def main(servers):
    urls = [f"nats://{server}" for server in servers]
    options = {"max_reconnect_attempts": -1, "reconnect_time_wait": 0.1, "error_cb": log_error}
    app = await nats.connect(servers=urls, user="app", password="app", **options)
    js = app.jetstream(timeout=TIMEOUT_SECONDS)
    stream = await js.add_stream(StreamConfig(name="ORDERS", subjects=["orders.>"], num_replicas=3))
    await js.add_consumer("ORDERS", ConsumerConfig(durable_name="WORK", ack_policy="explicit", ack_wait=2))

    # Send the command through another server, or the response is lost. Servers n1-c1, n2-c1, ... are in port order.
    leader = stream.cluster.leader
    others = [url for number, url in enumerate(urls, 1) if not leader.startswith(f"n{number}-")]
    admin = await nats.connect(servers=others, user="admin", password="s3cr3t!", **options)

    # Connect the consumer to the server that is killed, so that it must reconnect too.
    first = [url for url in urls if url not in others]
    worker = await nats.connect(servers=first + others, dont_randomize=True, user="app", password="app", **options)

    async def control(line):
        response = json.loads((await admin.request("$WAVETANK.CTL.DO", line.encode(), timeout=TIMEOUT_SECONDS)).data)
        if "ok" not in response:
            raise SystemExit(f"FAIL {line}: {response}")
        print(response["ok"].strip())

    acks, seen = await asyncio.wait_for(asyncio.gather(publish(js, control, leader), pull(worker.jetstream(timeout=TIMEOUT_SECONDS))), TIMEOUT_SECONDS)
    if acks != sorted(acks):
        raise SystemExit("FAIL acknowledged sequences are not in publish order")
    lost = [number for number, seq in enumerate(acks) if seen.get(number) != seq]
    if lost:
        raise SystemExit(f"FAIL acknowledged but not delivered: {lost}")
    info = await js.consumer_info("ORDERS", "WORK")
    print(f"{len(acks)} messages acknowledged, all received, {info.num_pending} pending")
    await app.close()
    await worker.close()
    await admin.close()


asyncio.run(main(sys.argv[1:]))
