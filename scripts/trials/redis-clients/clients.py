"""redis-py's lock and INCR. Arguments: the lease in ms, then ports. judge.py describes the output."""
import os
import sys
import threading
import time

import redis

LEASE = int(sys.argv[1]) / 1000
now = time.monotonic_ns


def lock(client, report):
    mutex = client.lock("py-lock", timeout=LEASE)
    asked = now()
    if not mutex.acquire(blocking=False):
        return report("busy", asked)
    got = now()
    token = client.get("py-lock")
    time.sleep(0.02)
    report("held", asked, got)
    mutex.release()
    report("kept" if client.get("py-lock") == token else "released", asked)


def count(client, report):
    asked = now()
    key = f"py-{threading.get_ident()}-{asked}"
    report("sent", asked, key)
    try:
        client.incr(key)
        report("counted", asked, key)
    except redis.RedisError:
        report("unknown", asked, key)
        raise


def repeat(name, work, port):
    def report(kind, asked, detail="-"):
        os.write(1, f"{name} {port} {kind} {asked} {now()} {detail}\n".encode())

    client = redis.Redis("127.0.0.1", port)
    while True:
        try:
            work(client, report)
        except redis.RedisError as error:
            print(name, repr(error), file=sys.stderr)
        time.sleep(0.05)


for node in map(int, sys.argv[2:]):
    threading.Thread(target=repeat, args=("redis-py-lock", lock, node)).start()
    threading.Thread(target=repeat, args=("redis-py-incr", count, node)).start()
