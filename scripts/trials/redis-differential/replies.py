"""The comparison of two replies, apart from what Redis leaves open."""
import re

from resp import Reply

UNORDERED = {"SMEMBERS", "SINTER", "SUNION", "SDIFF", "HKEYS", "HVALS", "KEYS"}
TIMES = {"TTL", "EXPIRETIME"}
CLOCKS_APART_SECONDS = 600
XINFO_TIMES = {"idle", "seen-time"}
# The shape of Redis' tree, the features of Redis 8, and the time that a dump of Redis 7.0 lacks.
XINFO_OPEN = re.compile("radix-|idmp-|[ip]ids-|nacked-|inactive|active-time")


class Difference(Exception):
    """Replies that must be equal, and are not."""

    def __init__(self, words, store, redis, why="replies differ"):
        super().__init__(why)
        self.words, self.store, self.redis, self.why = words, store, redis, why


def pairs(items):
    return list(zip(items[::2], items[1::2]))


def in_order(name, reply):
    if reply.items() and name in UNORDERED:
        return Reply(reply.kind, sorted(reply.value, key=str))
    if reply.items() and name == "HGETALL" and len(reply.value) % 2 == 0:
        return Reply(reply.kind, [item for pair in sorted(pairs(reply.value), key=str) for item in pair])
    return reply


def with_plain_scores(reply):
    if isinstance(reply.value, list):
        return Reply(reply.kind, [with_plain_scores(item) for item in reply.value])
    if reply.kind in "$," and re.fullmatch(r"-?[0-9]{14,}\.[0-9]+", reply.value or ""):
        return Reply(reply.kind, repr(float(reply.value)))  # two last digits may be equally near
    return Reply(reply.kind, "0") if reply.value == "-0" and reply.kind in "$," else reply


def as_numbers(reply):
    if isinstance(reply.value, list):
        return [as_numbers(item) for item in reply.value]
    is_number = reply.kind in "$," and re.fullmatch(r"-?[0-9.]+(e[-+][0-9]+)?", reply.value or "")
    return float(reply.value) if is_number else reply


class Millis(int):
    """A time that equals those near it."""

    def __eq__(self, other):
        return isinstance(other, int) and abs(self - other) <= 1000 * CLOCKS_APART_SECONDS


def of_groups(reply, unordered):
    """A reply of XINFO or XPENDING with rough times, and without the fields of XINFO_OPEN."""
    items = [of_groups(item, unordered) for item in reply.items()]
    if not items:
        return reply

    def rough(time):
        return Reply(time.kind, Millis(time.value))

    if "".join(item.kind for item in items) in ("$::", "$$::"):  # a pending entry
        items[-2] = rough(items[-2])
    elif {"name", "length"} & {str(key.value) for key in items[::2]}:
        fields = [(key, rough(value) if key.value in XINFO_TIMES else value)
                  for key, value in pairs(items) if not XINFO_OPEN.match(key.value)]
        # A script's tables have no order.
        fields = sorted(fields, key=lambda field: field[0].value) if unordered else fields
        items = [item for field in fields for item in field]
    return Reply(reply.kind, items)


def without_details(error):
    return re.sub(r"\b[0-9a-f]{40}\b", "SHA", error)


class Judge:
    """Raises a Difference, or notes errors of the same code whose words differ."""

    def __init__(self):
        self.wordings = {}
        self.signs_of_zero = 0

    def compare(self, words, store, redis, inner=(), in_script=False):
        """`inner` are the commands of a transaction or script, whose reply lists theirs."""
        if store == redis:
            return
        name = words[0].upper()
        if inner and store.kind == redis.kind and len(store.items()) == len(redis.items()) == len(inner):
            for command, ours, theirs in zip(inner, store.value, redis.value):
                # A script's doubles have 17 digits, as in Redis 7.0.
                if name == "EVAL" and command[0].startswith("Z") and as_numbers(ours) == as_numbers(theirs):
                    continue
                try:
                    self.compare(command, ours, theirs, in_script=name == "EVAL")
                except Difference as difference:
                    difference.why += f" inside {name}"
                    raise
        elif store.kind == redis.kind == "-" and store.value.split()[:1] == redis.value.split()[:1]:
            kind = (without_details(store.value), without_details(redis.value))
            self.wordings.setdefault(kind, []).append(words)
        elif name == "GETEX" and redis.value is None and re.search("expire time|not an integer", str(store)):
            pass  # The store checks the time before it looks for the key.
        elif name in TIMES and store.kind == redis.kind == ":":
            ours, theirs = int(store.value), int(redis.value)
            if min(ours, theirs) < 0 or abs(ours - theirs) > CLOCKS_APART_SECONDS:
                raise Difference(words, store, redis)
        elif in_script and name.startswith("XREAD") and [item.kind for item in store.items()[:1]] == ["$"]:
            if in_order("HGETALL", store) != in_order("HGETALL", redis):  # a map that was a table
                raise Difference(words, store, redis)
        elif name in ("XINFO", "XPENDING"):
            ours, theirs = of_groups(store, in_script), of_groups(redis, in_script)
            if ours != theirs:
                raise Difference(words, ours, theirs)
        elif name.startswith(("Z", "BZ")):
            # Redis keeps the sign of a score of -0 in large sorted sets, and drops it in small ones.
            if with_plain_scores(store) != with_plain_scores(redis):
                raise Difference(words, with_plain_scores(store), with_plain_scores(redis))
            self.signs_of_zero += 1
        elif in_order(name, store) != in_order(name, redis):
            raise Difference(words, in_order(name, store), in_order(name, redis))
