#!/usr/bin/env python3
"""Applies a random sequence of valid operations to a stream and its consumers on real and simulated servers.

    fuzz_sequences.py 1..20    # one sequence per seed on three servers; append "alone" for one server

Whereas fuzz_requests.py tests request validation, this script compares the state after many changes. A sequence ends at
its first difference and prints the requests that led to it. The requirements are those of fuzz_requests.py.
"""

import asyncio
import json
import random
import sys

from fuzz_requests import LATER, SECOND, SIZE, both, compared, encoded

LENGTH = 45
STREAM_LIMITS = {
    "max_msgs": ([3, 6], 0.25),
    "max_msgs_per_subject": ([1, 2], 0.3),
    "discard": (["new"], 0.1),
    "max_bytes": ([200], 0.1),
    "first_seq": ([10], 0.1),
}
SHARES = {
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
            "retention": self.one(["limits", "limits", "interest", "workqueue"]),
            "storage": self.one(["file", "memory"]),
            "num_replicas": self.one([1, SIZE]),
            "allow_rollup_hdrs": True,
            "allow_direct": True,
        }
        for key, (values, share) in STREAM_LIMITS.items():
            if self.rng.random() < share:
                self.config[key] = self.one(values)

    def one(self, choices):
        return self.rng.choice(choices)

    def steps(self):
        yield f"$JS.API.STREAM.CREATE.{self.name}", {}, self.config
        for _ in range(self.rng.randrange(4)):
            yield self.publish()
        for number in range(self.one([1, 2, 3])):
            yield self.put(f"C{number}", self.new_consumer(number))
        for _ in range(LENGTH):
            [kind] = self.rng.choices(list(SHARES), list(SHARES.values()))
            yield getattr(self, kind)()
        yield f"$JS.API.STREAM.INFO.{self.name}", {}, {"deleted_details": True}
        for consumer in self.consumers:
            yield self.of_consumer("INFO", consumer)

    def of_stream(self, verb, body=""):
        return f"$JS.API.STREAM.{verb}.{self.name}", {}, body

    def of_consumer(self, verb, consumer=None, body="", headers=None):
        return f"$JS.API.CONSUMER.{verb}.{self.name}.{consumer or self.one(list(self.consumers))}", headers or {}, body

    def new_consumer(self, number):
        is_queue = self.config["retention"] == "workqueue"
        config = {
            "ack_policy": "explicit" if is_queue else self.one(["explicit", "explicit", "none", "all"]),
            "deliver_policy": "all" if is_queue else self.one(["all", "all", "new", "last", "last_per_subject", "by_start_sequence"]),
        }
        word = "abc"[number] if is_queue else self.one([None, None, "a", "b", "*", ">"])
        if config["deliver_policy"] == "last_per_subject":
            word = word or ">"
        if word:
            config["filter_subject"] = f"{self.name}.{word}"
        if config["deliver_policy"] == "by_start_sequence":
            config["opt_start_seq"] = self.one([1, 3, 6])
        if config["ack_policy"] != "none" and self.rng.random() < 0.3:
            config["max_ack_pending"] = self.one([1, 3])
        if self.rng.random() < 0.2:
            config["max_deliver"] = self.one([1, 2])
        if self.rng.random() < 0.2 and self.config["retention"] == "limits":
            config["num_replicas"] = 1
        for key in ["headers_only", "mem_storage"]:
            if self.rng.random() < 0.15:
                config[key] = True
        return config

    def put(self, consumer, config):
        self.consumers[consumer] = config
        subject = f"$JS.API.CONSUMER.CREATE.{self.name}.{consumer}"
        if "filter_subject" in config:
            subject += "." + config["filter_subject"]
        return subject, {}, {"stream_name": self.name, "config": {"durable_name": consumer, **config}}

    def publish(self, headers=None):
        return f"{self.name}.{self.one('abc')}", headers or {}, f"m{self.rng.randrange(100)}" * self.one([1, 1, 5])

    def roll_up(self):
        return self.publish({"Nats-Rollup": self.one(["sub", "all"])})

    def pull(self):
        acks = [self.one(["+ACK", "+ACK", "+ACK", "-NAK", "+TERM", None, "+WPI"]) for _ in range(3)]
        return self.of_consumer("MSG.NEXT", body={"batch": self.one([1, 2, 4]), "no_wait": True}, headers=acks)

    def consumer_info(self):
        return self.of_consumer("INFO")

    def stream_info(self):
        return self.of_stream("INFO", self.one(["", {"deleted_details": True}, {"subjects_filter": ">"}]))

    def delete_message(self):
        return self.of_stream("MSG.DELETE", {"seq": self.rng.randrange(1, 12), "no_erase": True})

    def purge(self):
        a, b, every = (f"{self.name}.{word}" for word in "ab*")
        return self.of_stream("PURGE", self.one([{}, {"filter": a}, {"filter": every}, {"seq": 4}, {"keep": 1}, {"keep": 2, "filter": b}, {"seq": 6, "filter": a}]))

    def create_consumer(self):
        number = self.one([0, 1, 2])
        return self.consumer_info() if f"C{number}" in self.consumers else self.put(f"C{number}", self.new_consumer(number))

    def delete_consumer(self):
        if len(self.consumers) == 1:
            return self.consumer_info()
        consumer = self.one(list(self.consumers))
        del self.consumers[consumer]
        return self.of_consumer("DELETE", consumer)

    def edit_consumer(self):
        consumer = self.one(list(self.consumers))
        config = dict(self.consumers[consumer])
        what = self.one(["max_ack_pending", "max_deliver", "description", "headers_only", "num_replicas"])
        if what == "max_ack_pending" and config["ack_policy"] != "none":
            config[what] = self.one([1, 2, 5])
        elif what == "max_deliver":
            config[what] = self.one([1, 3, -1])
        elif what == "description":
            config[what] = "text"
        elif what == "headers_only":
            config[what] = not config.get(what, False)
        elif what == "num_replicas" and self.config["retention"] == "limits":
            config[what] = self.one([1, self.config[what]])
        return self.put(consumer, config)

    def edit_stream(self):
        what = self.one(["max_msgs", "max_msgs_per_subject", "num_replicas", "max_age"])
        values = {"num_replicas": [1, SIZE], "max_age": [3600 * SECOND]}
        self.config = {**self.config, what: self.one(values.get(what, [1, 2, 4, -1]))}
        return self.of_stream("UPDATE", self.config)

    def reset(self):
        return self.of_consumer("RESET", body=self.one(["", {"seq": 2}, {"seq": 5}]))

    def get(self):
        return self.of_stream("MSG.GET", self.one([{"seq": self.rng.randrange(1, 12)}, {"last_by_subj": f"{self.name}.a"}, {"seq": 2, "next_by_subj": f"{self.name}.b"}]))

    def direct(self):
        return f"$JS.API.DIRECT.GET.{self.name}", {}, self.one([{"seq": 2, "batch": 3}, {"multi_last": [f"{self.name}.>"]}, {"last_by_subj": f"{self.name}.c"}])

    def pause(self):
        return self.of_consumer("PAUSE", body=self.one([{"pause_until": LATER}, {}]))


def settled(subject):
    """Returns the time in seconds for all servers to apply the request."""
    if ".STREAM.UPDATE." in subject or ".STREAM.CREATE." in subject:
        return 0.45
    return 0.3 if ".CONSUMER.CREATE." in subject or ".RESET." in subject else 0.04


def comparable(subject, response):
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
            sent.append(f"    {subject} {headers or ''} {encoded(body)}")
            expected, actual = await asyncio.gather(*[side.send(subject, headers, body) for side in (real, simulated)])
            await asyncio.sleep(settled(subject))
            differences = list(compared(comparable(subject, expected), comparable(subject, actual)))
            if differences:
                print(f"seed {seed}, after {len(sent)} requests", *differences, *sent, sep="\n", flush=True)
                return True
        return False
    finally:
        await asyncio.gather(*[side.send(f"$JS.API.STREAM.DELETE.{sequence.name}", {}, "") for side in (real, simulated)])


async def compare(seeds):
    async with both() as (real, simulated):
        differing = [seed for seed in seeds if await run_seed(seed, real, simulated)]
        print(f"{len(seeds)} seeds, {len(differing)} differ")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    first, last = map(int, sys.argv[1].split(".."))
    asyncio.run(compare(range(first, last + 1)))
