"""Takes large collections through all that copies or moves a key, and compares the contents after each step."""
import binascii
import itertools
import json
import time

from checks import attempt, check
from contents import Value, compare, write
from servers import Cluster, end, pid_at, real_redis
from wire import Connection

LONG = 1_000_000
LARGE = 200_000
ENTRIES = 50_000


def large_contents():
    tomorrow = int(time.time() * 1000) + 86_400_000
    contents = {
        (0, "long"): Value("list", [f"job-{n}" for n in range(LONG)]),
        (0, "hash"): Value("hash", [(f"field-{n}", str(n * n)) for n in range(LARGE)], tomorrow),
        (0, "ranks"): Value("zset", [(f"member-{n * 7919 % LARGE}", f"{n}.5") for n in range(LARGE)]),
        (3, "set"): Value("set", [f"member-{n}" for n in range(LARGE)], tomorrow + 1),
        (3, "stream"): Value("stream", [(f"{n + 1}-{n % 3}", ["number", str(n)]) for n in range(ENTRIES)]),
        (3, "long"): Value("list", ["the same name in another database"], tomorrow + 2),
    }
    stream = contents[3, "stream"]
    stream.pending = tuple((group, f"worker-{n // 100 % 7}", entry)
                           for group in "ab" for n, (entry, _) in enumerate(stream.items))
    for database, n in itertools.product((0, 3), range(50)):
        contents[database, f"text-{n}"] = Value("string", [f"{n} in {database}"], tomorrow + n if n % 2 else -1)
    return contents


def expect(connection, wanted, *command):
    start = time.monotonic()
    with attempt(command[0]):
        reply = connection.call(*command)
        took = f"{' '.join(map(str, command))}: {(time.monotonic() - start) * 1000:.0f} ms"
        check(reply == wanted, took if reply == wanted else f"{took}, {reply!r:.100} instead of {wanted!r:.100}")


def slow_commands(port, contents):
    """Each has to go through most of its key."""
    long = contents[0, "long"].items
    with Connection(port) as connection:
        expect(connection, 1, "LREM", "long", 0, long.pop(LONG - 10))
        expect(connection, LONG, "LINSERT", "long", "BEFORE", long[LONG - 20], "inserted")
        long.insert(LONG - 20, "inserted")
        expect(connection, LONG - 20, "LPOS", "long", "inserted")
        expect(connection, long[500_000:600_000], "LRANGE", "long", 500_000, 599_999)
        expect(connection, 1, "COPY", "ranks", "few-ranks")
        expect(connection, LARGE - 1000, "ZREMRANGEBYSCORE", "few-ranks", 1000, "+inf")
        contents[0, "few-ranks"] = Value("zset", contents[0, "ranks"].items[:1000])
        expect(connection, 1, "COPY", "long", "long-copy")
        expect(connection, 1, "DEL", "long-copy")
    compare(port, contents, "after the slow commands")


def shard_of(key):
    return binascii.crc_hqx(key.encode(), 0) % 16384 // 256


def move_shards(cluster, contents):
    """Returns each shard's group."""

    def change(*words):
        start = time.monotonic()
        cluster.troupe("shards", *words)
        compare(cluster.ports[1], contents, f"shards {' '.join(words)} in {time.monotonic() - start:.0f} s")
        return json.loads(cluster.troupe("shards", "--json"))["owners"]

    change("join")
    owners = change("join")
    shard = shard_of("long")
    return change("move", str(shard), next(group for group in owners if group != owners[shard]))


def over_groups(port, contents, owners):
    def key_apart(prefix, *others):
        taken = {owners[shard_of(key)] for key in others}
        return next(key for n in itertools.count() if owners[shard_of(key := f"{prefix}-{n}")] not in taken)

    second = key_apart("second", "long")
    counter, empty = key_apart("counter", "long", second), key_apart("empty", "long", second)
    contents[0, second] = Value("list", [f"other-{n}" for n in range(LARGE)])
    write(port, {(0, second): contents[0, second]})
    long, other = contents[0, "long"].items, contents[0, second].items
    with Connection(port) as connection:
        connection.pipeline([["MULTI"], ["RPUSH", "long", "last"], ["LPUSH", second, "first"], ["INCR", counter]])
        long.append("last")
        other.insert(0, "first")
        contents[0, counter] = Value("string", ["1"])
        expect(connection, [len(long), len(other), 1], "EXEC")
        other.append(long.pop(0))
        expect(connection, other[-1], "LMOVE", "long", second, "LEFT", "RIGHT")
        long.append(other.pop(0))
        expect(connection, long[-1], "BLMOVE", second, "long", "LEFT", "RIGHT", 1)
        expect(connection, [second, other.pop()], "BRPOP", empty, second, "long", 1)
        expect(connection, ["long", long.pop()], "BRPOP", "long", second, 1)
    compare(port, contents, "after the commands over three groups")


def kill_all(cluster, contents, which):
    end([pid_at(port) for port in cluster.ports])
    start = time.monotonic()
    cluster.start_missing()
    took = time.monotonic() - start
    compare(cluster.ports[2], contents, f"all nodes of the {which} cluster killed, and back in {took:.0f} s")


def fill(port, contents):
    start = time.monotonic()
    write(port, contents)
    compare(port, contents, f"written in {time.monotonic() - start:.0f} s")


def run(options):
    contents = large_contents()
    if options.redis:
        with real_redis(options.base_port + 10) as port:
            fill(port, contents)
            slow_commands(port, contents)
            over_groups(port, contents, owners=range(64))
        return
    with Cluster(options) as cluster:
        port = cluster.ports[0]
        fill(port, contents)
        before = cluster.terms()
        slow_commands(port, contents)
        after = cluster.terms()
        check(after == before, f"the nodes' terms were {before}, and are {after}")
        with attempt("several groups"):
            over_groups(port, contents, move_shards(cluster, contents))
        cluster.troupe("backup", "store.bak")
        kill_all(cluster, contents, "first")
    with Cluster(options, "restored") as cluster:
        start = time.monotonic()
        cluster.troupe("restore", "store.bak")
        compare(cluster.ports[0], contents, f"restored into a new cluster in {time.monotonic() - start:.0f} s")
        kill_all(cluster, contents, "new")
