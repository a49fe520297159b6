"""Commands whose replies may rightly differ. Each runs alone, and leaves both servers equal."""
import math

from replies import Difference, pairs, with_plain_scores
from resp import Reply

MAX_PAGES = 5000
CONTENTS = {
    "SPOP": ["SMEMBERS"],
    "SRANDMEMBER": ["SMEMBERS"],
    "HRANDFIELD": ["HGETALL"],
    "ZRANDMEMBER": ["ZRANGE", "0", "-1", "WITHSCORES"],
}


def leaves(reply):
    if isinstance(reply.value, list):
        return [leaf for item in reply.value for leaf in leaves(item)]
    return [] if reply.value is None else [reply.value]


def shape(reply):
    if isinstance(reply.value, list):
        return reply.kind, [shape(item) for item in reply.value]
    return reply.kind, reply.value is None


def random_members(pair, words):
    name, key, options = words[0], words[1], words[2:]
    read = CONTENTS[name]
    whole = pair.redis.call(read[0], key, *read[1:])
    content = leaves(with_plain_scores(whole) if name == "ZRANDMEMBER" else whole)
    store, redis = pair.ask(words)
    if "-" in (store.kind, redis.kind) or shape(store) != shape(redis):
        return pair.judge.compare(words, store, redis)
    chosen = leaves(store)
    if len(options) == 2:
        chosen, content = pairs(chosen), pairs(content)
    elif read != ["SMEMBERS"]:
        content = content[::2]
    may_repeat = options and options[0].startswith("-")
    if not set(chosen) <= set(content) or (len(set(chosen)) < len(chosen) and not may_repeat):
        raise Difference(words, store, redis, "no valid choice")
    if name == "SPOP" and set(chosen) != set(leaves(redis)):
        pair.redis.call("SADD", key, *leaves(redis))
        pair.redis.call("SREM", key, *chosen)


def random_key(pair, words):
    store, redis = pair.ask(words)
    if store.kind == redis.kind == "$" and None not in (store.value, redis.value):
        if pair.redis.call("EXISTS", store.value).value != "1":
            raise Difference(words, store, redis, "no valid choice")
    else:
        pair.judge.compare(words, store, redis)


def add_fraction(pair, words):
    """Redis computes with the machine's long double."""
    store, redis = pair.ask(words)
    if store == redis or not store.kind == redis.kind == "$":
        return pair.judge.compare(words, store, redis)
    if not math.isclose(float(store.value), float(redis.value), rel_tol=1e-15, abs_tol=1e-14):
        raise Difference(words, store, redis)
    if words[0] == "HINCRBYFLOAT":
        pair.redis.call("HSET", words[1], words[2], store.value)
    else:
        pair.redis.call("SET", words[1], store.value, "KEEPTTL")


def scan_all(connection, words):
    """What all pages hold, once and in order; or the first reply that is no page."""
    name, words, found = words[0], list(words), set()
    for _ in range(MAX_PAGES):
        reply = connection.call(*words)
        if [item.kind for item in reply.items()] != ["$", "*"]:
            return reply
        cursor, page = reply.value[0].value, reply.value[1].items()
        if name == "ZSCAN":
            # Here Redis prints a score with more or fewer digits, depending on the set's size.
            page[1::2] = [Reply(score.kind, repr(float(score.value) + 0.0)) for score in page[1::2]]
        found.update(pairs(page) if name in ("HSCAN", "ZSCAN") else zip(page))
        if cursor == "0":
            return Reply("*", [item for entry in sorted(found) for item in entry])
        words[1 if name == "SCAN" else 2] = cursor
    return Reply("+", f"no end after {MAX_PAGES} pages")


def scan(pair, words):
    pair.remember(words)
    pair.judge.compare(words, scan_all(pair.store, words), scan_all(pair.redis, words))


def exchange_dumps(pair, words):
    """Each server restores the other's dump of the first key under the second."""
    dump, target = words[:2], words[-1]
    store, redis = pair.ask(dump)
    if not store.kind == redis.kind == "$" or None in (store.value, redis.value):
        return pair.judge.compare(dump, store, redis)
    shown = ["RESTORE", target, "0", f"(the other's dump of {dump[1]})", "REPLACE"]
    pair.remember(shown)
    pair.judge.compare(
        shown,
        pair.store.call("RESTORE", target, "0", redis.value, "REPLACE"),
        pair.redis.call("RESTORE", target, "0", store.value, "REPLACE"),
    )
    pair.audit([target])


DIALOGUES = {
    **dict.fromkeys(CONTENTS, random_members),
    **dict.fromkeys(["SCAN", "HSCAN", "SSCAN", "ZSCAN"], scan),
    **dict.fromkeys(["INCRBYFLOAT", "HINCRBYFLOAT"], add_fraction),
    "RANDOMKEY": random_key,
    "DUMP": exchange_dumps,
}
