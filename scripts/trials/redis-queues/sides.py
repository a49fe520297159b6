"""Runs a case on the store and on Redis, each with three sentinels, and watches it as another client."""
import itertools
import os
import subprocess
import threading
import time
from contextlib import ExitStack, chdir, contextmanager, suppress
from pathlib import Path

from checks import attempt, check, wait_for
from servers import BIN, Cluster, pid_at, real_redis
from wire import HOST, Connection, Refusal, call, info

SENTINEL_OFFSET = 10_004


class Side:
    """Three machines, each known by its Redis port."""

    def __init__(self, options):
        self.ports = [options.base_port + 10 * n for n in (1, 2, 3)]
        self.living = list(self.ports)

    def described(self):
        fields = wait_for("a sentinel", lambda: call(self.living[-1] + SENTINEL_OFFSET, "SENTINEL", "MASTER", "mymaster"))
        return dict(itertools.batched(fields, 2))

    def master(self):
        return int(self.described()["port"])

    def sentinels(self):
        """The master's comes first, which is the worst order for a client."""
        master = self.master()
        return ",".join(str(port + SENTINEL_OFFSET) for port in sorted(self.ports, key=lambda port: port != master))

    def signal_master(self, how):
        """Hits its sentinel too, as the failure of a machine would."""
        master = self.master()
        pids = {pid_at(master), pid_at(master + SENTINEL_OFFSET)}
        self.living.remove(master)
        for pid in pids:
            os.kill(pid, how)
        return pids


class Store(Side):
    def elections(self):
        return max(int(info(port, "troupe")["term"]) for port in self.living)

    def port_of_others(self):
        master = self.master()
        return next(port for port in self.living if port != master)

    def check(self, passed, text):
        check(passed, f"store, {text}")


class Redis(Side):
    def elections(self):
        return int(self.described()["config-epoch"])

    def port_of_others(self):
        return self.master()

    def check(self, passed, text):
        """Redis does not promise these things, so its figures fail no check."""
        print("beside" if passed else "missed", f"Redis, {text}")


@contextmanager
def store(options):
    # The default heap holds 250 MB, which is too little for the backlogs of these two.
    large = options.part in (None, "backlog") and (not options.names or {"rq", "groupmq"} & set(options.names))
    with Cluster(options, java_options="-Xmx2g -XX:+UseG1GC" if large else None):
        yield Store(options)


@contextmanager
def redis(options):
    side = Redis(options)
    master = side.ports[0]
    with ExitStack() as servers:
        for port in side.ports:
            servers.enter_context(real_redis(port, *(["--replicaof", HOST, master] if port != master else [])))
        wait_for("the replicas", lambda: call(master, "INFO", "replication").count("state=online") == 2)
        for port in side.ports:
            file = Path(f"sentinel-{port}.conf")
            file.write_text(f"bind {HOST}\nport {port + SENTINEL_OFFSET}\nlogfile sentinel-{port}.log\n"
                            f"sentinel monitor mymaster {HOST} {master} 2\n"
                            "sentinel down-after-milliseconds mymaster 5000\nsentinel failover-timeout mymaster 10000\n")
            servers.callback(servers.enter_context(subprocess.Popen([BIN / "redis-server", file, "--sentinel"])).kill)
        wait_for("the sentinels", lambda: all(
            "slaves=2,sentinels=3" in call(port + SENTINEL_OFFSET, "INFO", "sentinel") for port in side.ports))
        yield side


def on_both(case):
    def run(options):
        for start in [redis] if options.redis else [store] if options.store else [store, redis]:
            os.mkdir(start.__name__)
            with chdir(start.__name__), attempt(start.__name__), start(options) as side:
                case(side, options)

    return run


class OtherClient(threading.Thread):
    """Writes a key every 20 ms: at a follower of the store, or at the master of Redis."""

    def __init__(self, side):
        super().__init__(daemon=True)
        self.side = side
        self.over = threading.Event()
        self.pause = self.errors = self.elections = 0

    def __enter__(self):
        self.elections = self.side.elections()
        self.start()
        return self

    def __exit__(self, *_):
        self.over.set()
        self.join()
        self.elections = self.side.elections() - self.elections

    def run(self):
        last = time.monotonic()
        while not self.over.wait(0.02):
            with suppress(OSError, Refusal), Connection(self.side.port_of_others()) as connection:
                while not self.over.wait(0.02):
                    connection.call("SET", "other", 1)
                    self.pause, last = max(self.pause, time.monotonic() - last), time.monotonic()
                return
            self.errors += 1

    def __str__(self):
        return f"another client paused {self.pause:.2f} s with {self.errors} errors; {self.elections} elections"
