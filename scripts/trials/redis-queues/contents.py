"""What a store should hold, and the digest that compares it with what it does hold."""
import hashlib
from dataclasses import dataclass
from itertools import batched, chain, groupby

from checks import check, wait_for
from wire import Connection


@dataclass
class Value:
    """`items` is a list, with pairs for a hash, a sorted set (member, score) and a stream (id, fields)."""

    type: str
    items: list
    deadline: int = -1
    pending: tuple = ()  # of a stream: (group, consumer, id), for each group from the first entry on

    def digest(self):
        items = self.items if self.type in ("list", "stream") else sorted(self.items)
        return hashlib.sha256(repr((self.type, self.deadline, items, self.pending)).encode()).hexdigest()


def commands_for(key, value):
    if value.type == "string":
        yield "SET", key, value.items[0]
    elif value.type == "stream":
        yield from (("XADD", key, entry, *fields) for entry, fields in value.items)
        for group in sorted({entry[0] for entry in value.pending}):
            yield "XGROUP", "CREATE", key, group, 0
        for owner, run in groupby(value.pending, lambda entry: entry[:2]):
            yield "XREADGROUP", "GROUP", *owner, "COUNT", len(list(run)), "STREAMS", key, ">"
    else:
        for part in batched(value.items, 1000):
            yield {
                "list": lambda: ("RPUSH", key, *part),
                "set": lambda: ("SADD", key, *part),
                "hash": lambda: ("HSET", key, *chain(*part)),
                "zset": lambda: ("ZADD", key, *chain(*map(reversed, part))),
            }[value.type]()
    if value.deadline > 0:
        yield "PEXPIREAT", key, value.deadline


def write(port, contents):
    """`contents` maps (database, key) to a Value."""
    with Connection(port) as connection:
        selected = 0
        for (database, key), value in contents.items():
            if database != selected:
                connection.call("SELECT", database)
                selected = database
            for commands in batched(commands_for(key, value), 200 if value.type == "stream" else 5):
                connection.pipeline(commands)


def scan(connection, *command):
    cursor = "0"
    while True:
        cursor, page = connection.call(*command, cursor, "COUNT", 4000)
        yield from page
        if cursor == "0":
            return


def read_items(connection, key, kind):
    """A scan may repeat an element."""
    if kind == "string":
        return [connection.call("GET", key)]
    if kind == "list":
        return connection.whole_list(key)
    if kind == "set":
        return list(set(scan(connection, "SSCAN", key)))
    if kind == "hash":
        return list(set(batched(scan(connection, "HSCAN", key), 2)))
    items = []
    if kind == "zset":
        while page := connection.call("ZRANGE", key, len(items), len(items) + 9999, "WITHSCORES"):
            items += batched(page, 2)
    if kind == "stream":
        while page := connection.call("XRANGE", key, f"({items[-1][0]}" if items else "-", "+", "COUNT", 5000):
            items += map(tuple, page)
    return items


def read_pending(connection, key):
    for _, group, *_ in connection.call("XINFO", "GROUPS", key):
        start = "-"
        while page := connection.call("XPENDING", key, group, start, "+", 5000):
            yield from ((group, consumer, entry) for entry, consumer, *_ in page)
            start = f"({page[-1][0]}"


def read_digests(port, databases):
    digests = {}
    with Connection(port) as connection:
        for database in databases:
            connection.call("SELECT", database)
            for key in set(scan(connection, "SCAN")):
                kind, deadline = connection.pipeline([("TYPE", key), ("PEXPIRETIME", key)])
                pending = tuple(read_pending(connection, key)) if kind == "stream" else ()
                digests[database, key] = Value(kind, read_items(connection, key, kind), deadline, pending).digest()
    return digests


def compare(port, contents, when):
    databases = sorted({database for database, _ in contents})
    found = wait_for("the contents", lambda: [read_digests(port, databases)])[0]
    wanted = {name: value.digest() for name, value in contents.items()}
    wrong = sorted(name for name in {*found, *wanted} if found.get(name) != wanted.get(name))
    digest = hashlib.sha256(repr(sorted(found.items())).encode()).hexdigest()[:12]
    check(not wrong, f"{when}: {len(found)} keys, digest {digest}"
                     + (f"; {len(wrong)} differ, such as {wrong[:5]}" if wrong else ""))
