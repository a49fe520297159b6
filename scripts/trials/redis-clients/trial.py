"""Starts nodes and clients, kills leaders, and prints the verdict. `run` starts this."""
import argparse
import doctest
import os
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

import redis

import judge

HERE = Path(__file__).resolve().parent
TOP = HERE.parents[2]
WORK = TOP / "target/client-trial"
RUN = WORK / "run"
LOCKS = ["redis-py-lock", "shedlock", "redlock"]
LIMITER = "rate-limiter-flexible"
COUNTERS = ["redis-py-incr", "lettuce-incr", "ioredis-incr"]
SMALL_JVM = ["-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]
PATIENCE_SECONDS = 120
OUTAGE_SECONDS = 6


def wait_for(what, condition):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        try:
            if result := condition():
                return result
        except redis.RedisError:
            pass
        time.sleep(0.5)
    sys.exit(f"FAILED: waited {PATIENCE_SECONDS} s for {what}; see {RUN}")


class Trial:
    def __init__(self, base_port):
        self.ports = [base_port + 10 * n for n in (1, 2, 3)]
        self.nodes = {p: redis.Redis("127.0.0.1", p, socket_timeout=10) for p in self.ports}
        self.processes = {}
        self.kills = []

    def __enter__(self):
        shutil.rmtree(RUN, ignore_errors=True)
        RUN.mkdir(parents=True)
        return self

    def __exit__(self, *_):
        for name in list(self.processes):
            self.stop(name)

    def start(self, name, command, **env):
        with open(RUN / f"{name}.out", "a") as out, open(RUN / f"{name}.err", "a") as err:
            self.processes[name] = subprocess.Popen(
                list(map(str, command)), stdout=out, stderr=err, env={**os.environ, **env}
            )

    def stop(self, name):
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def start_nodes(self, ports):
        members = ", ".join(
            f"n{p} {{ host = 127.0.0.1, redis-port = {p}, cluster-port = {p + 2} }}"
            for p in self.ports
        )
        for port in ports:
            config = RUN / f"{port}.conf"
            config.write_text(
                f'troupe.node {{ name = n{port}, data = "{RUN}/n{port}", roles = [store]\n'
                f"ports {{ redis = {port}, http = {port + 1}, cluster = {port + 2} }}\n"
                f"members {{ {members} }} }}\n"
                "troupe.redis.request-timeout = 1700 ms\n"  # shorter than the outage
            )
            command = [TOP / "troupe", "node", "--config", config]
            self.start(port, command, TROUPE_JAVA_OPTIONS=" ".join(SMALL_JVM))
        for port in ports:
            wait_for(f"node {port}", lambda: self.serves(port))

    def serves(self, port):
        """Nothing is written to another server that happens to have the port."""
        if self.processes[port].poll() is not None:
            sys.exit(f"FAILED: a node has ended: {(RUN / f'{port}.err').read_text()}")
        node = self.nodes[port]
        return node.info().get("process_id") == self.processes[port].pid and node.set("ready", 1)

    def start_clients(self):
        args = [judge.LEASE_MS, *self.ports]
        java = ["java", *SMALL_JVM, "-cp", (WORK / "classpath").read_text()]
        node = ["node", HERE / "clients.js", judge.LIMIT]
        self.start("client-py", [sys.executable, HERE / "clients.py", *args])
        self.start("client-js", [*node, *args], NODE_PATH=str(WORK / "node_modules"))
        self.start("client-java", [*java, HERE / "Clients.java", *args])

    def events(self):
        texts = [file.read_text() for file in RUN.glob("client-*.out")]
        return [judge.parse(line) for text in texts for line in text.split("\n")[:-1]]

    def await_progress(self):
        since = time.monotonic_ns()

        def all_succeeded():
            successes = judge.of(self.events(), "released", "granted", "counted")
            clients = {(e.name, e.port) for e in successes if e.asked > since}
            return len(clients) == len([*LOCKS, LIMITER, *COUNTERS]) * len(self.ports)

        wait_for("a success of each library on each node", all_succeeded)

    def leaders(self):
        return [p for p in self.ports if self.nodes[p].info().get("raft_role") == "leader"]

    def kill_leader(self, with_follower):
        """Without a majority, the clients of the last node meet unknown outcomes."""
        victims = wait_for("a leader", self.leaders)[:1]
        if with_follower:
            victims.append(next(p for p in self.ports if p not in victims))
        for port in victims:
            before = time.monotonic_ns()
            self.stop(port)
            self.kills.append(judge.Kill(port, before, time.monotonic_ns()))
        print("killed the leader" + " and a follower" * with_follower, victims, flush=True)
        if with_follower:
            time.sleep(OUTAGE_SECONDS)
        self.start_nodes(victims)

    def values(self, events):
        keys = [e.detail for e in judge.of(events, "sent")]
        node = self.nodes[self.ports[0]]
        found = []
        for start in range(0, len(keys), 500):
            found += wait_for("the counters", lambda: node.mget(keys[start : start + 500]))
        return {key: int(value or 0) for key, value in zip(keys, found)}

    def verdict(self):
        everything = self.events()
        passed = True
        for name in [*LOCKS, LIMITER, *COUNTERS]:
            events = [e for e in everything if e.name == name]
            if name in COUNTERS:
                figures, faults = judge.counter(events, self.values(events), self.kills)
            else:
                figures, faults = judge.lock(events) if name in LOCKS else judge.limiter(events)
            print(f"{name:22}", ", ".join(f"{k}: {n}" for k, n in {**figures, **faults}.items()))
            passed &= not any(faults.values())
        return passed


def main():
    parser = argparse.ArgumentParser(prog="scripts/trial redis-clients")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--base-port", type=int, default=17400)
    options = parser.parse_args()
    if doctest.testmod(judge).failed:
        sys.exit("FAILED: the judges miss faults")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    with Trial(options.base_port) as trial:
        trial.start_nodes(trial.ports)
        trial.start_clients()
        trial.await_progress()
        start = time.monotonic()
        rounds = 0
        while rounds < 3 or time.monotonic() - start < options.seconds:
            rounds += 1
            trial.kill_leader(with_follower=rounds == 2)
            trial.await_progress()
        print(f"{rounds} leaders killed in {time.monotonic() - start:.0f} s")
        if not trial.verdict():
            sys.exit(f"FAILED; see {RUN}")
    print("PASSED")


if __name__ == "__main__":
    main()
