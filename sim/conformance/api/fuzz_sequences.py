#!/usr/bin/env python3
"""Applies a random sequence of valid operations to a stream and its consumers on real and simulated servers.

    fuzz_sequences.py 1..20    # one sequence per seed on three servers; append "standalone" for one server

Whereas fuzz_requests.py tests request validation, this script compares the state after many changes. A sequence ends at
its first difference and prints the requests that led to it. The requirements are those of fuzz_requests.py.
"""

import asyncio
import random
import sys

from fuzz_requests import FUTURE, SECOND, SIZE, connect_both, diff, encode

LENGTH = 45
STREAM_LIMITS = {
    "max_msgs": ([3, 6], 0.25),
    "max_msgs_per_subject": ([1, 2], 0.3),
    "discard": (["new"], 0.1),
    "max_bytes": ([200], 0.1),
    "first_seq": ([10], 0.1),
}
WEIGHTS = {
    "publish": 22,
    "pull": 16,
    "consumer_info": 9,
    "stream_info": 6,
    "delete_message": 4,
    "purge": 4,
    "roll_up": 3,
    "create_consumer": 2,
    "delete_consumer": 2,
    "edit_consumer": 4,
    "edit_stream": 3,
    "reset": 2,
    "get": 2,
    "direct": 2,
    "pause": 1,
}


class Sequence:
    """Generates the requests of one seed as subject, headers (acknowledgments for a pull request) and body."""

    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.name = f"F{seed}"
        self.consumers = {}
        self.config = {
            "name": self.name,
            "subjects": [f"{self.name}.>"],
            "retention": self.pick(["limits", "limits", "interest", "workqueue"]),
            "storage": self.pick(["file", "memory"]),
            "num_replicas": self.pick([1, SIZE]),
            "allow_rollup_hdrs": True,
            "allow_direct": True,
        }
        for key, (values, probability) in STREAM_LIMITS.items():
            if self.rng.random() < probability:
                self.config[key] = self.pick(values)

    def pick(self, choices):
        return self.rng.choice(choices)

    def steps(self):
        yield f"$JS.API.STREAM.CREATE.{self.name}", {}, self.config
        for _ in range(self.rng.randrange(4)):
            yield self.publish()
        for number in range(self.pick([1, 2, 3])):
            yield self.upsert_consumer(f"C{number}", self.new_consumer(number))
        for _ in range(LENGTH):
            [kind] = self.rng.choices(list(WEIGHTS), list(WEIGHTS.values()))
            yield getattr(self, kind)()
        yield f"$JS.API.STREAM.INFO.{self.name}", {}, {"deleted_details": True}
        for consumer in self.consumers:
            yield self.consumer_request("INFO", consumer)

    def stream_request(self, verb, body=""):
        return f"$JS.API.STREAM.{verb}.{self.name}", {}, body

    def consumer_request(self, verb, consumer=None, body="", headers=None):
        return f"$JS.API.CONSUMER.{verb}.{self.name}.{consumer or self.pick(list(self.consumers))}", headers or {}, body

    def new_consumer(self, number):
        is_queue = self.config["retention"] == "workqueue"
        config = {
            "ack_policy": "explicit" if is_queue else self.pick(["explicit", "explicit", "none", "all"]),
            "deliver_policy": "all" if is_queue else self.pick(["all", "all", "new", "last", "last_per_subject", "by_start_sequence"]),
        }
        token = "abc"[number] if is_queue else self.pick([None, None, "a", "b", "*", ">"])
        if config["deliver_policy"] == "last_per_subject":
            token = token or ">"
        if token:
            config["filter_subject"] = f"{self.name}.{token}"
        if config["deliver_policy"] == "by_start_sequence":
            config["opt_start_seq"] = self.pick([1, 3, 6])
        if config["ack_policy"] != "none" and self.rng.random() < 0.3:
            config["max_ack_pending"] = self.pick([1, 3])
        if self.rng.random() < 0.2:
            config["max_deliver"] = self.pick([1, 2])
        if self.rng.random() < 0.2 and self.config["retention"] == "limits":
            config["num_replicas"] = 1
        for key in ["headers_only", "mem_storage"]:
            if self.rng.random() < 0.15:
                config[key] = True
        return config

    def upsert_consumer(self, consumer, config):
        self.consumers[consumer] = config
        subject = f"$JS.API.CONSUMER.CREATE.{self.name}.{consumer}"
        if "filter_subject" in config:
            subject += "." + config["filter_subject"]
        return subject, {}, {"stream_name": self.name, "config": {"durable_name": consumer, **config}}

    def publish(self, headers=None):
        return f"{self.name}.{self.pick('abc')}", headers or {}, f"m{self.rng.randrange(100)}" * self.pick([1, 1, 5])

    def roll_up(self):
        return self.publish({"Nats-Rollup": self.pick(["sub", "all"])})

    def pull(self):
        acks = [self.pick(["+ACK", "+ACK", "+ACK", "-NAK", "+TERM", None, "+WPI"]) for _ in range(3)]
        return self.consumer_request("MSG.NEXT", body={"batch": self.pick([1, 2, 4]), "no_wait": True}, headers=acks)

    def consumer_info(self):
        return self.consumer_request("INFO")

    def stream_info(self):
        return self.stream_request("INFO", self.pick(["", {"deleted_details": True}, {"subjects_filter": ">"}]))

    def delete_message(self):
        return self.stream_request("MSG.DELETE", {"seq": self.rng.randrange(1, 12), "no_erase": True})

    def purge(self):
        a, b, wildcard = (f"{self.name}.{token}" for token in "ab*")
        return self.stream_request("PURGE", self.pick([{}, {"filter": a}, {"filter": wildcard}, {"seq": 4}, {"keep": 1}, {"keep": 2, "filter": b}, {"seq": 6, "filter": a}]))

    def create_consumer(self):
        number = self.pick([0, 1, 2])
        return self.consumer_info() if f"C{number}" in self.consumers else self.upsert_consumer(f"C{number}", self.new_consumer(number))

    def delete_consumer(self):
        if len(self.consumers) == 1:
            return self.consumer_info()
        consumer = self.pick(list(self.consumers))
        del self.consumers[consumer]
        return self.consumer_request("DELETE", consumer)

    def edit_consumer(self):
        consumer = self.pick(list(self.consumers))
        config = dict(self.consumers[consumer])
        field = self.pick(["max_ack_pending", "max_deliver", "description", "headers_only", "num_replicas"])
        if field == "max_ack_pending" and config["ack_policy"] != "none":
            config[field] = self.pick([1, 2, 5])
        elif field == "max_deliver":
            config[field] = self.pick([1, 3, -1])
        elif field == "description":
            config[field] = "text"
        elif field == "headers_only":
            config[field] = not config.get(field, False)
        elif field == "num_replicas" and self.config["retention"] == "limits":
            config[field] = self.pick([1, self.config[field]])
        return self.upsert_consumer(consumer, config)

    def edit_stream(self):
        field = self.pick(["max_msgs", "max_msgs_per_subject", "num_replicas", "max_age"])
        values = {"num_replicas": [1, SIZE], "max_age": [3600 * SECOND]}
        self.config = {**self.config, field: self.pick(values.get(field, [1, 2, 4, -1]))}
        return self.stream_request("UPDATE", self.config)

    def reset(self):
        return self.consumer_request("RESET", body=self.pick(["", {"seq": 2}, {"seq": 5}]))

    def get(self):
        return self.stream_request("MSG.GET", self.pick([{"seq": self.rng.randrange(1, 12)}, {"last_by_subj": f"{self.name}.a"}, {"seq": 2, "next_by_subj": f"{self.name}.b"}]))

    def direct(self):
        return f"$JS.API.DIRECT.GET.{self.name}", {}, self.pick([{"seq": 2, "batch": 3}, {"multi_last": [f"{self.name}.>"]}, {"last_by_subj": f"{self.name}.c"}])

    def pause(self):
        return self.consumer_request("PAUSE", body=self.pick([{"pause_until": FUTURE}, {}]))


def settle_seconds(subject):
    """Returns the time in seconds for all servers to apply the request."""
    if ".STREAM.UPDATE." in subject or ".STREAM.CREATE." in subject:
        return 0.45
    return 0.3 if ".CONSUMER.CREATE." in subject or ".RESET." in subject else 0.04


def mask_consumer_count(subject, response):
    """Removes the consumer count, which depends on the server that responds."""
    if (".STREAM.UPDATE." in subject or ".STREAM.CREATE." in subject) and "state" in response[-1]:
        response[-1]["state"]["consumer_count"] = "*"
    return response


async def run_seed(seed, real, simulated):
    """Returns whether a response differed."""
    sequence = Sequence(seed)
    sent = []
    try:
        for subject, headers, body in sequence.steps():
            sent.append(f"    {subject} {headers or ''} {encode(body)}")
            expected, actual = await asyncio.gather(*[client.send(subject, headers, body) for client in (real, simulated)])
            await asyncio.sleep(settle_seconds(subject))
            differences = list(diff(mask_consumer_count(subject, expected), mask_consumer_count(subject, actual)))
            if differences:
                print(f"seed {seed}, after {len(sent)} requests", *differences, *sent, sep="\n", flush=True)
                return True
        return False
    finally:
        await asyncio.gather(*[client.send(f"$JS.API.STREAM.DELETE.{sequence.name}", {}, "") for client in (real, simulated)])


async def compare(seeds):
    async with connect_both() as (real, simulated):
        differing = [seed for seed in seeds if await run_seed(seed, real, simulated)]
        print(f"{len(seeds)} seeds, {len(differing)} differ")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    first, last = map(int, sys.argv[1].split(".."))
    asyncio.run(compare(range(first, last + 1)))
