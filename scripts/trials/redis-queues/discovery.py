"""Clients of each style follow the sentinels through a freeze of their node, and then through a kill.

redis-py asks again and demands a number of sentinels; Jedis, Lettuce and ioredis wait for +switch-master;
Redisson counts the sentinels and polls them. Each increments the key of its name, and appends the time of each
success, or "error", to the file of its name.
"""
import itertools
import os
import signal
import sys
import time
from contextlib import suppress

from checks import Failure, wait_for
from clients import java
from queues import FOLDER, Queue
from sides import SENTINEL_OFFSET, on_both
from wire import call

CLIENTS = ("redis-py", "ioredis", "jedis", "lettuce", "redisson")
PROGRAMS = {"python": [sys.executable, FOLDER / "with_redis_py.py"], "node": ["node", FOLDER / "discovery.js"],
            "java": java(FOLDER / "Discovery.java")}
WRITES = 20


class Writers(Queue):
    def command(self, role):
        return PROGRAMS[role]

    def times(self, client, since=0):
        return [float(line) for line in self.lines(client) if line != "error" and float(line) > since]

    def await_writes(self):
        since = time.time()
        wait_for("writes of all", lambda: all(len(self.times(client, since)) >= WRITES for client in CLIENTS), 90)


def through(fault, how, side, writers):
    writers.await_writes()
    errors = {client: writers.lines(client).count("error") for client in CLIENTS}
    since = time.time()
    pids = side.signal_master(how)
    try:
        with suppress(Failure):
            writers.await_writes()
        for client in CLIENTS:
            times = writers.times(client, since)
            pause = max(later - earlier for earlier, later in itertools.pairwise([since, *times, time.time()]))
            lost = max(0, len(writers.times(client)) - int(call(side.master(), "GET", client)))
            side.check(len(times) >= WRITES and not lost, f"{client} through {fault}: paused {pause:.1f} s, "
                       f"{writers.lines(client).count('error') - errors[client]} errors, {lost} lost")
    finally:
        for pid in pids if how == signal.SIGSTOP else ():
            os.kill(pid, signal.SIGCONT)


@on_both
def run(side, _):
    with Writers("writers", side, sentinels=side.sentinels()) as writers:
        for program in PROGRAMS:
            writers.start(program)
        through("a freeze", signal.SIGSTOP, side, writers)
        # A sentinel of Redis distrusts its clock for 30 s after a freeze.
        wait_for("sentinels that agree", lambda: all(
            f":{side.master()}," in (told := call(port + SENTINEL_OFFSET, "INFO", "sentinel")) and "tilt:0" in told
            for port in side.ports))
        side.living = list(side.ports)
        through("a kill", signal.SIGKILL, side, writers)
