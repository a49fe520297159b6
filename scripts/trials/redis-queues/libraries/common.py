"""What the programs of Celery and RQ share. ../queues.py describes them."""
import os
import sys
import time

from producing import enqueue_until_stopped, note

PORT, DATABASE, JOBS, LEASE_SECONDS = (int(os.environ[name]) for name in ("PORT", "DATABASE", "JOBS", "LEASE_SECONDS"))
SENTINELS = [("127.0.0.1", int(port)) for port in os.environ["SENTINELS"].split(",") if port]


def perform(number):
    if os.path.exists("hang"):
        note("hanging", number)
        time.sleep(1000)
    note("done", number)


def play(add, add_all, count, work):
    if sys.argv[1] == "filler":
        for first in range(0, JOBS, 10_000):
            add_all(range(first, min(JOBS, first + 10_000)))
        note("waiting", count())
    elif sys.argv[1] == "producer":
        enqueue_until_stopped(add, pause=0.1)
    else:
        work()
