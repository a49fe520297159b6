"""Makes seeded calls of a client library, and prints their results: drivers.py DRIVER PORT SEED STEPS."""
import random
import sys
import zlib

import pylibmc
import pymemcache

driver, (port, seed, steps) = sys.argv[1], map(int, sys.argv[2:])
is_django = driver.startswith("django")
if is_django:
    from django.core.cache.backends import memcached as django
pick = random.Random(seed).choice
ADDRESS = f"127.0.0.1:{port}"
PATIENT = {"_poll_timeout": 120000, "connect_timeout": 120000, "tcp_nodelay": True, "cas": True}
KEYS = ["a", "b", "k" * 240]
VALUES = [b"", b"flush_all\r\n", b"\xff\x00", "text", b"x" * 70000]
TIMES = [0, 5000, 5000, 2592000, 2592001, -1, -60]
DELTAS = [0, 1, 11, 2**31 - 1, 2**31, 2**32 - 1, 2**63, 2**64 - 1]

client = {
    "pymemcache": lambda: pymemcache.Client(("127.0.0.1", port), no_delay=True),
    "pylibmc": lambda: pylibmc.Client([ADDRESS], behaviors=PATIENT),
    "pylibmc-binary": lambda: pylibmc.Client([ADDRESS], behaviors=PATIENT, binary=True),
    "django-pymemcache": lambda: django.PyMemcacheCache(ADDRESS, {"OPTIONS": {"no_delay": True}}),
    "django-pylibmc": lambda: django.PyLibMCCache(ADDRESS, {"OPTIONS": {"behaviors": PATIENT}}),
}[driver]()
many, clear = ("many", "clear") if is_django else ("multi", "flush_all")


def brief(value):
    text = ascii(sorted(value.items()) if isinstance(value, dict) else value)
    return text if len(text) < 200 else f"{text[:40]}... {zlib.crc32(text.encode())}"


def swap_twice(key, value):
    token = client.gets(key)[1]
    return token and [client.cas(key, value, token) for _ in range(2)]


def call(name, *arguments):
    try:
        result = (swap_twice if name == "cas" else getattr(client, name))(*arguments)
    except (pylibmc.Error, pymemcache.MemcacheError, ValueError, OverflowError) as error:
        result = type(error).__name__
    print(name, *map(brief, arguments), "\t" + brief(result))


call(clear)
for _ in range(steps):
    key, value, time = pick(KEYS), pick(VALUES), pick(TIMES + [None] * is_django)
    calls = [("set", key, value, time), ("add", key, value, time), ("touch", key, time), ("get", key)]
    calls += [("get_" + many, KEYS), ("set_" + many, {key: value, "a": b"v"}, time), ("delete", pick([key, "n"]))]
    calls += [("add", "n", 10), (pick(["incr", "decr"]), "n", pick(DELTAS))]
    if is_django:
        calls += [("get_or_set", key, {"a": [1.5]}, time), ("has_key", key), ("delete_many", KEYS[:2])]
    else:
        calls += [("replace", key, value, time), (pick(["append", "prepend"]), key, b"z"), ("cas", key, value)]
    call(*pick(calls))
for size in (1000000, 2**20 + 1):
    call("set", "a", b"x" * size)
    call("get", "a")
