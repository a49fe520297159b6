"""Threads that push or move numbered jobs as fast as they can, each on a connection of its own."""
import itertools
import math
import threading
import time
from collections import Counter

from checks import Failure, wait_for
from wire import NOT_EXECUTED, Connection, Refusal

CONNECTIONS = 6
PIPELINE = 100
JOB_BYTES = 200


class Load:
    """Pauses at `limit` acknowledgements, so that fast servers leave work for each fault."""

    def __init__(self, ports):
        self.ports = ports
        self.limit = 0
        self.acknowledged = []
        self.errors = []
        self.fatal = None
        self.stopped = False
        self.threads = [threading.Thread(target=self.loop, args=[n]) for n in range(CONNECTIONS)]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.stopped = True
        for thread in self.threads:
            thread.join()

    def loop(self, first):
        for turn in itertools.count(first):
            try:
                with Connection(self.ports[turn % len(self.ports)]) as connection:
                    while not self.stopped:
                        if len(self.acknowledged) >= self.limit or not self.batch(connection):
                            time.sleep(0.02)
            except OSError:
                time.sleep(0.05)
            if self.stopped:
                return

    def note(self, refusal):
        self.errors.append(refusal.code)
        if not refusal.passes:
            self.fatal = refusal

    def wait_for(self, what, condition):
        def holds():
            if self.fatal:
                raise Failure(f"the server answers {self.fatal}")
            return condition()

        wait_for(what, holds, seconds=300, pause=0.005)

    def reach(self, count, limit=math.inf):
        self.limit = limit
        self.wait_for(f"{count} acknowledgements", lambda: len(self.acknowledged) >= count)

    def error_counts(self):
        return ", ".join(f"{n} {code}" for code, n in Counter(self.errors).most_common()) or "none"


class Producers(Load):
    """Never send a job again, so a doubled one is the server's fault."""

    def __init__(self, ports, key):
        super().__init__(ports)
        self.key = key
        self.numbers = itertools.count()
        self.refused = set()

    def batch(self, connection):
        numbers = [next(self.numbers) for _ in range(PIPELINE)]
        connection.send([("LPUSH", self.key, str(number).zfill(JOB_BYTES)) for number in numbers])
        for number in numbers:
            reply = connection.receive()
            if isinstance(reply, Refusal):
                self.note(reply)
                if reply.code in NOT_EXECUTED:
                    self.refused.add(number)
            else:
                self.acknowledged.append(number)
        return not isinstance(reply, Refusal)


class Consumers(Load):
    def __init__(self, ports, source, target):
        super().__init__(ports)
        self.command = ("BLMOVE", source, target, "RIGHT", "LEFT", 0.01)

    def batch(self, connection):
        connection.send([self.command] * PIPELINE)
        for _ in range(PIPELINE):
            reply = connection.receive()
            if isinstance(reply, Refusal):
                self.note(reply)
            elif reply is not None:
                self.acknowledged.append(int(reply))
        return isinstance(reply, str)
