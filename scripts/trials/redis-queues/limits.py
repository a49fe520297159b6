"""Large transactions and scripts of real libraries: each works whole, or fails whole and loudly."""
import os
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from checks import attempt, check, wait_for
from servers import HERE, TOOLS, Cluster, end, output_of, pid_at, real_redis
from wire import Connection, Refusal, call, info


class Bystander(threading.Thread):
    """Writes and reads all the time, and notes its longest wait and its errors."""

    def __init__(self, port):
        super().__init__(daemon=True)
        self.port, self.longest, self.errors, self.done = port, 0, [], threading.Event()

    def run(self):
        with Connection(self.port) as connection:
            while not self.done.wait(0.02):
                for command in ("INCR", "GET"):
                    began = time.monotonic()
                    try:
                        connection.call(command, "{q}bystander")
                    except (Refusal, OSError) as problem:
                        self.errors.append(str(problem))
                    self.longest = max(self.longest, time.monotonic() - began)


def transaction(port, commands):
    """The reply of EXEC. Like redis-py, it reads nothing before it has sent all."""
    with Connection(port) as connection:
        connection.send([("MULTI",), *commands, ("EXEC",)])
        return [connection.receive() for _ in range(len(commands) + 2)][-1]


def whole_or_nothing(port, command, key):
    reply = transaction(port, [command, ("DEL", key)])
    kept = call(port, "EXISTS", key)
    if isinstance(reply, Refusal):
        return kept == 1, f"EXEC answers {reply.code}, and the key is {'kept' if kept else 'deleted'}"
    refused = isinstance(reply[0], Refusal)
    return not refused and not kept, f"{command[0]} {'is refused' if refused else 'works'}, and DEL runs"


def long_read(port, _):
    for _ in range(18):
        call(port, "RPUSH", "events", *["x" * 1024] * 1000)
    return whole_or_nothing(port, ("LRANGE", "events", 0, -1), "events")


def union(port, _):
    for first in range(0, 150_000, 10_000):
        call(port, "ZADD", "{q}day", *[word for n in range(first, first + 10_000) for word in (n, n)])
    return whole_or_nothing(port, ("ZUNIONSTORE", "{q}week", 1, "{q}day"), "{q}day")


def many_commands(port, _):
    commands = [("HSET", f"job:{n}", "data", "x" * 300) if n % 2 else ("RPUSH", "ids", n) for n in range(50_000)]
    reply = transaction(port, commands)
    stored = call(port, "LLEN", "ids")
    return stored == 25_000, f"{stored} of 25000 jobs are stored {reply if isinstance(reply, Refusal) else ''}"


def too_many_commands(port, _):
    reply = transaction(port, [("RPUSH", "ids", n) for n in range(1_000_000)])
    stored = call(port, "LLEN", "ids")
    refused = isinstance(reply, Refusal)
    return stored == (0 if refused else 1_000_000), f"{stored} of a million are stored {reply.code if refused else ''}"


def endless(body):
    def case(port, _):
        with Connection(port) as connection:
            connection.send([("EVAL", f"redis.call('set', KEYS[1], 1) local t = {{}} while true do {body} end", 1, "{q}k")])
            reply = connection.receive()
        return reply.code == "TOOLARGE" and not call(port, "EXISTS", "{q}k"), str(reply)[:80]

    return case


def among_a_million(port, prefix):
    with Connection(port) as connection:
        connection.call("SELECT", 1)
        for first in range(0, 1_000_000, 10_000):
            connection.call("MSET", *[word for n in range(first, first + 10_000) for word in (f"cache:{n}", 1)])
    return node("upkeep", 1000)(port, prefix)


def program(*command):
    """Its last line begins with its verdict."""

    def case(port, prefix):
        verdict, text = output_of(*command, port, prefix).splitlines()[-1].split(" ", 1)
        return verdict == "true", text

    return case


def node(name, jobs):
    return program("node", HERE / "limits_bull.js", name, jobs)


def laravel(name, jobs):
    return program("php", HERE / "limits_laravel.php", name, jobs)


CASES = {
    "long-read": long_read,
    "union": union,
    "many-commands": many_commands,
    "too-many-commands": too_many_commands,
    "bull-2000": node("bulk", 2000),
    "bull-10000": node("bulk", 10_000),
    "bull-refused": node("refused", 100),
    "flow-200": node("flow", 200),
    "flow-2000": node("flow", 2000),
    "laravel-20000": laravel("due", 20_000),
    "laravel-200000": laravel("due", 200_000),
    "laravel-bulk": laravel("bulk", 10_000),
    "laravel-refused": laravel("refused", 50_000),
    "laravel-undone": laravel("undone", 2 << 20),
    "drain": node("drain", 200_000),
    "million": among_a_million,
    "endless-loop": endless(""),
    "endless-writes": endless("redis.call('hincrby', '{q}h', 'n', 1)"),
    "endless-hoard": endless("t[#t + 1] = {#t}"),
}


def through_kills(cluster):
    """Kills the leader amid a transaction of 20 MB, and then all nodes."""
    leader = cluster.leader()
    port = next(port for port in cluster.ports if port != leader)
    call(port, "FLUSHALL")
    pid, first = pid_at(leader), int(info(port, "stats")["total_net_input_bytes"])
    with ThreadPoolExecutor() as pool:
        reply = pool.submit(transaction, port, [("RPUSH", "jobs", "x" * 2000)] * 10_000)
        wait_for("EXEC", lambda: int(info(port, "stats")["total_net_input_bytes"]) - first > 20_000_000, pause=0.05)
        end([pid])
        whole = reply.result() == list(range(1, 10_001))
    end([pid_at(other) for other in cluster.ports if other != leader])
    cluster.start_missing()
    stored = wait_for("the jobs", lambda: [call(leader, "LLEN", "jobs")])[0]
    check(whole and stored == 10_000, f"kills: EXEC {'succeeds' if whole else 'fails'}, and {stored} of 10000 jobs are stored")


@contextmanager
def servers(options):
    """The port of the library, that of the bystander, and a count of elections."""
    if options.redis:
        with real_redis(options.base_port) as port:
            yield port, port, lambda: 0
    else:
        with Cluster(options) as cluster:
            leader = cluster.leader()
            follower = next(port for port in cluster.ports if port != leader)
            yield follower, leader, lambda: max(cluster.terms())
            print("refusals counted:", info(follower, "stats").get("troupe_limit_refusals"))
            if not options.names or "kills" in options.names:
                through_kills(cluster)


def run(options):
    os.environ["NODE_PATH"] = str(TOOLS / "node_modules")
    # Redis never ends such a script, and with several groups a script has no KEYS command.
    usual = [name for name in CASES
             if not (options.redis and name.startswith("endless")) and not (options.groups > 1 and name == "million")]
    with servers(options) as (port, other, term):
        for name in filter(CASES.get, options.names or usual):
            with attempt(name):
                call(port, "FLUSHALL")
                call(port, "SCRIPT", "FLUSH")
                before, began, bystander = term(), time.monotonic(), Bystander(other)
                bystander.start()
                try:
                    passed, text = CASES[name](port, "{q}" if options.groups > 1 else "q")
                finally:
                    bystander.done.set()
                    bystander.join()
                elections = term() - before
                check(passed and not elections and not bystander.errors,
                      f"{name}: {text}; {time.monotonic() - began:.1f} s, longest pause {bystander.longest:.2f} s, "
                      f"{elections} elections, errors of others: {bystander.errors[:1] or 'none'}")
