#!/usr/bin/env python3
"""Sends the same random requests to real and simulated servers, and prints the responses that differ.

    fuzz_requests.py 1..20 150                  # 150 requests per seed to three servers; append "standalone" for one server
    fuzz_requests.py --lines 7 150 > FILE.tsv   # the requests of one seed, in the format of capture.py

Values that depend on timing are masked. A seed ends when one cluster has a stream or consumer that the other lacks.

Requires nats-server 2.14.5 on the PATH, nats-py, and a built ./wavetank.
"""

import asyncio
import json
import random
import re
import subprocess
import sys
import tempfile
from contextlib import asynccontextmanager
from pathlib import Path

import nats

from capture import start_servers

ROOT = Path(__file__).parents[3]
REAL, SIMULATED = 21001, 23001
SIZE = 1 if "standalone" in sys.argv else 3
STREAMS, CONSUMERS = ["S1", "S2", "S3", "S4"], ["C1", "C2", "C3"]
SUBJECTS = ["a", "a.b", "a.*", "a.>", "b", "b.c", "b.*", "c", "c.>", "*.x", "d.1", "d.2", "d.*"]
UNUSUAL_SUBJECTS = [">", "a..b", "", "x y", "$JS.x", "_INBOX.a", "e.{{partition(3,1)}}"]
SECOND = 10**9
FUTURE, PAST = "2099-01-01T00:00:00Z", "2020-01-01T00:00:00Z"

# Optional fields of a mirror or source.
TRANSFORMS = [
    [{"src": "a.*", "dest": "t.{{wildcard(1)}}"}],
    [{"src": "a", "dest": ""}, {"src": "b.>", "dest": "b.>"}],
    [{"src": "a.*", "dest": "t.$1"}, {"src": "a.b", "dest": "t"}],
    [{"src": "a.*", "dest": "t.$2"}],
    [{"src": "", "dest": "t.>"}],
    [{"src": "a..b", "dest": "t"}],
    [],
]
ORIGIN_SETTINGS = {
    "opt_start_seq": [0, 1, 2, 50],
    "opt_start_time": [PAST, FUTURE],
    "filter_subject": ["a", "a.*", "b", ">", "a..b", ""],
    "subject_transforms": TRANSFORMS,
    "external": [{"api": "$JS.X.API"}, {"api": "$JS.API"}, {"api": "x.*"}, {"api": "x", "deliver": "d.*"}, {"deliver": "d"}, {}],
}

# Configuration fields and the values to choose from.
STREAM_SETTINGS = {
    "max_msgs": [-1, 0, 1, 5, 20],
    "max_bytes": [-1, 0, 100, 1000],
    "max_age": [0, 60 * SECOND, 120 * SECOND, 10**6],
    "max_msgs_per_subject": [-1, 0, 1, 2, 5],
    "max_msg_size": [-1, 0, 10, 100],
    "max_consumers": [-1, 1, 2],
    "duplicate_window": [0, 30 * SECOND, 120 * SECOND, 10**7, 1000],
    "description": ["text"],
    "no_ack": [True, False],
    "discard_new_per_subject": [True],
    "deny_delete": [True],
    "deny_purge": [True],
    "allow_rollup_hdrs": [True],
    "allow_direct": [True, False],
    "sealed": [True, False],
    "republish": [{"src": "a", "dest": "r"}, {"src": "", "dest": "r.>"}, {"src": ">", "dest": "a.>"}, {"src": "a.*", "dest": "r.{{wildcard(1)}}"}],
    "subject_transform": [{"src": "a.*", "dest": "t.{{wildcard(1)}}"}, {"src": "a", "dest": "t.$1"}, {"src": "", "dest": "t"}, {"src": ">", "dest": "t.>"}],
    "compression": ["none", "s2"],
    "first_seq": [0, 1, 10],
    "consumer_limits": [{}, {"inactive_threshold": 5 * SECOND}, {"max_ack_pending": 5}, {"inactive_threshold": -1, "max_ack_pending": -1}],
    "allow_msg_ttl": [True],
    "subject_delete_marker_ttl": [SECOND, 10 * SECOND, SECOND // 10],
    "allow_msg_counter": [True],
    "allow_atomic": [True],
    "allow_msg_schedules": [True],
    "persist_mode": ["async", "default"],
    "metadata": [{"k": "v"}],
    "mirror_direct": [True],
    "placement": [{}, {"cluster": "C1"}, {"cluster": "C9"}, {"tags": ["x"]}, {"preferred": "n1"}],
    "allow_batched": [True],
    "pedantic": [True],
}
CONSUMER_SETTINGS = {
    "filter_subject": ["a", "a.*", "b", ">", "z", ""],
    "filter_subjects": [["a", "b.c"], ["a.*", "c"], ["a.*", "a"]],
    "ack_wait": [SECOND, 30 * SECOND, 1000],
    "max_deliver": [-1, 0, 1, 3],
    "max_ack_pending": [-1, 0, 1, 3, 1000],
    "max_waiting": [0, 1, 512, -1],
    "headers_only": [True],
    "max_batch": [1, 5, -1],
    "max_expires": [SECOND, 1000],
    "max_bytes": [50, 1000],
    "inactive_threshold": [5 * SECOND, 300 * SECOND, -1],
    "num_replicas": [0, 1, 3, 5, -1],
    "mem_storage": [True],
    "deliver_subject": ["out", "out.*", ""],
    "deliver_group": ["g"],
    "flow_control": [True],
    "idle_heartbeat": [SECOND, 5 * SECOND, 1000],
    "backoff": [[SECOND, 2 * SECOND]],
    "sample_freq": ["50%", "100", "x"],
    "rate_limit_bps": [1000, 0],
    "description": ["text"],
    "metadata": [{"k": "v"}],
    "opt_start_seq": [0, 3],
    "priority_policy": ["overflow", "pinned_client", "prioritized", "none", "x"],
    "priority_groups": [["A"], ["A", "B"], []],
    "priority_timeout": [SECOND, 120 * SECOND],
    "pause_until": [PAST, FUTURE],
}
HEADERS = {
    "Nats-Msg-Id": ["m1", "m2", "m3"],
    "Nats-Expected-Last-Sequence": ["0", "1", "2", "5"],
    "Nats-Expected-Stream": STREAMS,
    "Nats-Expected-Last-Subject-Sequence": ["0", "1", "3"],
    "Nats-Expected-Last-Subject-Sequence-Subject": ["a", "a.*", "b"],
    "Nats-Rollup": ["sub", "all", "x"],
    "Nats-TTL": ["100s", "never", "x", "0", "1h"],
    "Nats-Incr": ["1", "+2", "-1", "x"],
    "X": ["y"],
}
MESSAGES = [{"seq": 1}, {"seq": 3}, {"seq": 0}, {"last_by_subj": "a"}, {"last_by_subj": "b.*"}, {"seq": 2, "next_by_subj": "a.*"}, {}]
PURGES = [{}, {"filter": "a"}, {"filter": "a.*"}, {"seq": 1}, {"seq": 4}, {"keep": 0}, {"keep": 2}, {"seq": 5, "keep": 1}, {"filter": ">", "keep": 1}]
PULL_SETTINGS = {
    "batch": [0, 1, 2, 5, -1],
    "max_bytes": [0, 10, 200, -1],
    "expires": [SECOND // 10, SECOND // 10, 10**6, -1],
    "no_wait": [True, True, False],
    "idle_heartbeat": [SECOND // 25, SECOND, -1],
    "group": ["A", "A", "B", ""],
    "min_pending": [1, 10, -1],
    "min_ack_pending": [1, 10, -1],
    "priority": [0, 1, 9, 10, -1],
    "id": ["x", ""],
}
DIRECT_SETTINGS = {
    "seq": [0, 1, 2, 4, 50],
    "last_by_subj": ["a", "b.*", "", "a..b"],
    "next_by_subj": ["a", "a.*", ">", "z"],
    "start_time": [PAST, FUTURE],
    "batch": [0, 1, 3, -1],
    "max_bytes": [10, 80, -1],
    "multi_last": [["a", "b.c"], [">"], ["a.*", "a.b"], ["z"], []],
    "up_to_seq": [1, 3, 50],
    "up_to_time": [PAST, FUTURE],
    "no_hdr": [True],
}
SCHEDULE = {
    "Nats-Schedule": ["@at " + FUTURE, "@at " + FUTURE, "@every 1h", "@every 1ms", "0 0 0 1 1 *", "x"],
    "Nats-Schedule-Target": ["a.x", "b", "a.*", "d.1", ""],
    "Nats-Schedule-TTL": ["10s", "x", "never"],
    "Nats-Schedule-Source": ["a", "b.*", "d.2"],
    "Nats-Schedule-Time-Zone": ["Europe/Berlin", "Nowhere"],
    "Nats-Schedule-Rollup": ["sub", "x"],
}
BATCH = {"Nats-Batch-Id": ["b1", "b1", "b1", "b2"], "Nats-Batch-Sequence": ["1", "1", "2", "2", "3", "0", "x"], "Nats-Batch-Commit": ["1", "eob", "x"]}
PAGES = ["", "", {"offset": 1}, {"offset": -1}, {"subject": "a"}, {"subject": "b.*"}]

# Values of the wrong type, used to make requests malformed.
MISTYPED_VALUES = ["x", "", 1, -1, 1.5, 10**30, True, None, [], [1], ["x"], {}, {"x": 1}]
ACKS = ["+ACK", "+ACK", "-NAK", "+TERM", "+TERM why", "+WPI", "", None, '-NAK {"delay":100000000000}']

# Subjects whose responses have timing-dependent fields that capture.py does not mask.
UNCAPTURED = ["API.INFO", ".MSG.NEXT.", ".DIRECT.", "CONSUMER.INFO", ".NAMES", ".LIST", ".PAUSE.", ".RESET."]


class RequestGenerator:
    """Generates the requests of one seed."""

    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.configs = {}
        self.filters = {}
        self.initial_streams = [self.valid_stream(name, subject) for name, subject in zip(STREAMS, ["a.>", "b.>", "c.>", "d.*"])]

    def pick(self, choices):
        return self.rng.choice(choices)

    def pick_some(self, settings, probability):
        return {key: self.pick(values) for key, values in settings.items() if self.rng.random() < probability}

    def valid_stream(self, name, subject):
        """Returns a valid stream configuration to start from."""
        return {
            "name": name,
            "subjects": [subject],
            "retention": self.pick(["limits", "limits", "interest", "workqueue"]),
            "storage": self.pick(["file", "memory"]),
            "discard": "old",
            "num_replicas": self.pick([1, SIZE]),
            "allow_direct": True,
        }

    def stream(self, name):
        unusual = self.rng.random() < 0.08
        config = {
            "name": name,
            "subjects": [self.pick(UNUSUAL_SUBJECTS if unusual else SUBJECTS) for _ in range(self.pick([1, 1, 1, 2]))],
            "retention": self.pick(["limits", "limits", "interest", "workqueue"]),
            "storage": self.pick(["file", "memory"]),
            "discard": self.pick(["old", "new"]),
            "num_replicas": self.pick([1, 1, 3, 3, 3, 5, 2, 0]),
        }
        if self.rng.random() < 0.1:
            del config["subjects"]
        if self.rng.random() < 0.1:
            config["sources"] = [self.origin() for _ in range(self.pick([1, 1, 2]))]
        if self.rng.random() < 0.06:
            config["mirror"] = self.origin()
            if self.rng.random() < 0.8:
                config.pop("subjects", None)
        return {**config, **self.pick_some(STREAM_SETTINGS, 0.08)}

    def origin(self):
        return {"name": self.pick([*STREAMS, *STREAMS, "NONE", "", "a.b"]), **self.pick_some(ORIGIN_SETTINGS, 0.15)}

    def edited_stream(self, name):
        """Returns the current configuration with one or two settings changed."""
        new = self.stream(name)
        if name not in self.configs or self.rng.random() < 0.15:
            return new
        changed = self.rng.sample(sorted(new), self.pick([1, 1, 2]))
        return {**self.configs[name], **{key: new[key] for key in changed}, "name": name}

    def consumer(self, name):
        policy = self.pick(["all", "all", "last", "new", "by_start_sequence", "by_start_time", "last_per_subject"])
        config = {
            "durable_name": name,
            "name": name,
            "ack_policy": self.pick(["explicit", "explicit", "explicit", "none", "all"]),
            "deliver_policy": policy,
            "replay_policy": self.pick(["instant", "instant", "original"]),
        }
        for key in ["durable_name", "name"]:
            if self.rng.random() < 0.25:
                del config[key]
        if policy == "by_start_sequence":
            config["opt_start_seq"] = self.pick([1, 2, 5, 100, 0])
        if policy == "by_start_time":
            config["opt_start_time"] = self.pick([PAST, "2030-01-01T00:00:00Z"])
        if "durable_name" not in config:
            config["inactive_threshold"] = 300 * SECOND  # expiry depends on timing
        config.update(self.pick_some(CONSUMER_SETTINGS, 0.07))
        # Filters are chosen once per consumer name.
        filters = {key: config.pop(key) for key in ["filter_subject", "filter_subjects"] if key in config}
        return {**config, **self.filters.setdefault(name, filters)}

    def next(self):
        """Returns the next request, which is sometimes malformed."""
        subject, headers, body = self.well_formed()
        if subject.startswith("$JS.API.") and self.rng.random() < 0.04:
            body = self.malformed(body or {})
        if subject.startswith("$JS.API.") and headers == {}:
            headers = self.pick_some({"Nats-Required-Api-Level": ["0", "4", "99", "x"]}, 0.03)
        return subject, headers, body

    def malformed(self, body):
        """Truncates the body, adds an unknown field or changes the type of a value."""
        mutation = self.pick(["truncate", "unknown", "retype", "retype", "retype"])
        if mutation == "truncate" or not body:
            text = encode(body)
            return text[: self.rng.randrange(1, len(text))] + self.pick(["", "", "x", "}", ","])
        if mutation == "unknown":
            return {**body, "unknown": 1}
        key = self.pick(sorted(body))
        recurse = isinstance(body[key], dict) and body[key] and self.rng.random() < 0.8
        return {**body, key: self.malformed(body[key]) if recurse else self.pick(MISTYPED_VALUES)}

    def well_formed(self):
        """Returns subject, headers and body. For a pull request, the headers are the acknowledgments to send."""
        if self.initial_streams:
            config = self.initial_streams.pop()
            return f"$JS.API.STREAM.CREATE.{config['name']}", {}, config
        stream, consumer = self.pick(STREAMS), self.pick(CONSUMERS)
        api = f"$JS.API.STREAM.%s.{stream}"
        consumer_api = f"$JS.API.CONSUMER.%s.{stream}.{consumer}"
        kind = self.rng.choices(
            ["create", "edit", "delete", "info", "publish", "consumer", "consumer-delete", "consumer-info", "get", "delete-message", "purge", "direct", "list", "control", "pull"],
            [13, 7, 2, 4, 24, 12, 2, 6, 3, 3, 3, 6, 2, 2, 14],
        )[0]
        if kind == "create":
            return api % "CREATE", {}, self.stream(stream)
        if kind == "edit":
            return api % "UPDATE", {}, self.edited_stream(stream)
        if kind == "delete":
            return api % "DELETE", {}, ""
        if kind == "info":
            return api % "INFO", {}, self.pick(["", {"deleted_details": True}, {"subjects_filter": ">"}, {"subjects_filter": "a.*", "offset": 1}])
        if kind == "publish":
            subject = self.pick(["a", "a.b", "a.x", "b", "b.c", "c", "c.d", "d.1", "d.2"])
            extra_headers = self.pick([{}] * 8 + [self.pick_some(SCHEDULE, 0.5), self.pick_some(BATCH, 0.8)])
            return subject, {**self.pick_some(HEADERS, 0.06), **extra_headers}, f"m{self.rng.randrange(100)}" * self.pick([1, 1, 1, 20])
        if kind == "consumer":
            config = self.consumer(consumer)
            subject = consumer_api % self.pick(["CREATE"] * 4 + ["DURABLE.CREATE"])
            if ".DURABLE." not in subject and config.get("filter_subject"):
                subject += "." + config["filter_subject"]
            action = self.pick_some({"action": ["create", "update", ""], "pedantic": [True]}, 0.2)
            return subject, {}, {"stream_name": stream, "config": config, **action}
        if kind == "consumer-delete":
            return consumer_api % "DELETE", {}, ""
        if kind == "consumer-info":
            return consumer_api % "INFO", {}, ""
        if kind == "get":
            return f"$JS.API.STREAM.MSG.GET.{stream}", {}, self.pick(MESSAGES)
        if kind == "delete-message":
            return f"$JS.API.STREAM.MSG.DELETE.{stream}", {}, {"seq": self.rng.randrange(8), "no_erase": self.pick([True, False])}
        if kind == "purge":
            return api % "PURGE", {}, self.pick(PURGES)
        if kind == "direct":
            if self.rng.random() < 0.2:
                return f"$JS.API.DIRECT.GET.{stream}.{self.pick(['a', 'b.c', 'z', 'a.*'])}", {}, ""
            return f"$JS.API.DIRECT.GET.{stream}", {}, self.pick([self.pick(MESSAGES), self.pick_some(DIRECT_SETTINGS, 0.25)])
        if kind == "list":
            return self.pick(["$JS.API.INFO", "$JS.API.STREAM.NAMES", "$JS.API.STREAM.LIST", f"$JS.API.CONSUMER.NAMES.{stream}", f"$JS.API.CONSUMER.LIST.{stream}"]), {}, self.pick(PAGES)
        if kind == "control":
            return consumer_api % self.pick(["PAUSE", "UNPIN", "RESET"]), {}, self.pick(["", {}, {"pause_until": FUTURE}, {"group": "A"}, {"seq": 2}])
        request = {"batch": self.pick([1, 2, 5]), "no_wait": True}
        if self.rng.random() < 0.4:
            request = {"batch": self.pick([1, 2, 5]), "expires": SECOND // 10, **self.pick_some(PULL_SETTINGS, 0.15)}
        return consumer_api % "MSG.NEXT", [self.pick(ACKS) for _ in range(3)], request

    def record_config(self, subject, body):
        """Records the current configuration of the stream."""
        self.configs[subject.split(".")[-1]] = body


def encode(body):
    return body if isinstance(body, str) else json.dumps(body, separators=(",", ":"))


def mask(part):
    """Returns the value with its timing-dependent fields masked."""
    if isinstance(part, dict):
        volatile = {"cluster", "ts", "created", "time", "active", "pause_remaining", "first_ts", "last_ts", "_nats.ver", "_nats.level", "api", "pinned_client_id", "Nats-Pin-Id"}
        if part.get("last_seq") == 0:
            volatile.add("first_seq")  # an empty stream may report first sequence 1 after a few seconds
        return {key: "*" if key in volatile else mask(value) for key, value in part.items()}
    if isinstance(part, list):
        ordered = not any(isinstance(item, dict) and "lag" in item for item in part)
        return [mask(item) for item in (part if ordered else sorted(part, key=lambda source: source["name"]))]
    return re.sub(r"\d{4}-\d\d-\d\dT[\d:.]+Z", "T", part) if isinstance(part, str) else part


def diff(real, simulated, path=""):
    """Yields one line per field that differs."""
    if isinstance(real, dict) and isinstance(simulated, dict):
        for key in sorted(real.keys() | simulated.keys()):
            yield from diff(real.get(key, "<absent>"), simulated.get(key, "<absent>"), f"{path}.{key}")
    elif isinstance(real, list) and isinstance(simulated, list) and len(real) == len(simulated):
        for index, (real_item, simulated_item) in enumerate(zip(real, simulated)):
            yield from diff(real_item, simulated_item, f"{path}[{index}]")
    elif real != simulated:
        yield f"  {path}: {json.dumps(real)} on real servers, {json.dumps(simulated)} on simulated ones"


class ClusterClient:
    """A client of either the real or the simulated servers."""

    def __init__(self, port):
        self.port = port

    async def connect(self):
        async def ignore_error(_):
            pass

        for _ in range(90):
            try:
                self.client = await nats.connect(f"nats://app:app@127.0.0.1:{self.port}", allow_reconnect=False, error_cb=ignore_error)
                await self.client.jetstream().account_info()
                return
            except Exception:  # the server is not ready
                await asyncio.sleep(1)
        raise SystemExit(f"timed out waiting for the server on port {self.port}")

    async def send(self, subject, headers, body):
        if ".MSG.NEXT." in subject:
            return await self.pull(subject, headers, body)
        if ".DIRECT." in subject:
            return await self.direct(subject, body)
        try:
            reply = await self.client.request(subject, encode(body).encode(), timeout=4, headers=headers or None)
        except (nats.errors.NoRespondersError, nats.errors.TimeoutError) as error:
            return [type(error).__name__]
        text = reply.data.decode()
        reply_headers = {key: value for key, value in (reply.headers or {}).items() if key != "Nats-Time-Stamp"}
        return [reply_headers, mask(json.loads(text)) if text.startswith("{") else text]

    async def listen(self, subject, body, seconds):
        inbox = self.client.new_inbox()
        subscription = await self.client.subscribe(inbox)
        await self.client.publish(subject, encode(body).encode(), reply=inbox)
        await asyncio.sleep(seconds)
        return inbox, subscription

    async def direct(self, subject, body):
        _, subscription = await self.listen(subject, body, 0.2)
        received = []
        while subscription.pending_msgs:
            message = await subscription.next_msg()
            reply_headers = {key: value for key, value in (message.headers or {}).items() if key != "Nats-Time-Stamp"}
            received.append([reply_headers, message.data.decode()])
        await subscription.unsubscribe()
        return received

    async def pull(self, subject, acks, body):
        inbox, subscription = await self.listen(subject, body, 0.25)
        received = []
        while subscription.pending_msgs:
            message = await subscription.next_msg()
            tokens = message.reply.split(".")  # drop the timestamp, which is the seventh token
            received.append([message.subject.replace(inbox, "inbox"), message.data.decode(), mask(message.headers), tokens[2:7] + tokens[8:]])
            ack = acks[len(received) % len(acks)]
            if message.reply and ack is not None:
                try:
                    await self.client.request(message.reply, ack.encode(), timeout=1)
                except nats.errors.Error as error:
                    received.append(type(error).__name__)
        await subscription.unsubscribe()
        return received


def start_clusters(store):
    """Starts the real and the simulated servers."""
    yield from start_servers(store, range(REAL, REAL + SIZE))
    serve = ["./wavetank", "serve", "--topology", f"C1:{SIZE}", "--port", str(SIMULATED), "--http", str(SIMULATED + 500)]
    yield subprocess.Popen(serve, cwd=ROOT, stdout=subprocess.DEVNULL)


async def run_seed(seed, count, real, simulated):
    """Returns the number of responses that differed."""
    requests = RequestGenerator(seed)
    differences = 0
    for name in STREAMS:
        await asyncio.gather(*[client.send(f"$JS.API.STREAM.DELETE.{name}", {}, "") for client in (real, simulated)])
    for step in range(count):
        subject, headers, body = requests.next()
        expected, actual = await asyncio.gather(*[client.send(subject, headers, body) for client in (real, simulated)])
        if subject.startswith("$JS.API.") and not subject.startswith("$JS.API.DIRECT."):
            await asyncio.sleep(0.15)
        if re.match(r"\$JS.API.STREAM.(CREATE|UPDATE)", subject) and isinstance(body, dict) and "config" in expected[-1]:
            requests.record_config(subject, body)
        if expected != actual:
            differences += 1
            print(f"seed {seed}, request {step + 1}: {subject} {headers or ''} {encode(body)}", *diff(expected, actual), sep="\n", flush=True)
            if ".MSG.NEXT." in subject or ".DIRECT." not in subject and ("error" in expected[-1]) != ("error" in actual[-1]):
                break
    return differences


@asynccontextmanager
async def connect_both():
    """Starts both clusters and yields a client for each."""
    with tempfile.TemporaryDirectory() as store:
        processes = list(start_clusters(store))
        try:
            real, simulated = ClusterClient(REAL), ClusterClient(SIMULATED)
            await real.connect()
            await simulated.connect()
            yield real, simulated
        finally:
            for server in processes:
                server.terminate()
                server.wait()


async def compare(seeds, count):
    async with connect_both() as (real, simulated):
        differences = [await run_seed(seed, count, real, simulated) for seed in seeds]
        print(f"{len(seeds)} seeds, {sum(differences)} differences")


def print_requests(seed, count):
    """Prints the requests of a seed, assuming that every stream creation succeeds."""
    requests = RequestGenerator(seed)
    for _ in range(count):
        subject, headers, body = requests.next()
        if ".STREAM.CREATE." in subject and isinstance(body, dict):
            requests.record_config(subject, body)
        if not any(word in subject for word in UNCAPTURED):
            print(subject, "|".join(f"{key}: {value}" for key, value in headers.items()), encode(body), "", sep="\t")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        raise SystemExit(__doc__)
    if sys.argv[1] == "--lines":
        print_requests(int(sys.argv[2]), int(sys.argv[3]))
    else:
        first, last = map(int, sys.argv[1].split(".."))
        asyncio.run(compare(range(first, last + 1), int(sys.argv[2])))
