"""Carries out the lines of RealClients.Program with the library that the first argument names."""
import sys

import psycopg2
import pylibmc
import pymemcache

library, port = sys.argv[1], int(sys.argv[2])


def connect(name, secret):
    """Returns the functions that write and read."""
    if library == "psycopg2":
        database = psycopg2.connect(host="127.0.0.1", port=port, user=name, password=secret)
        database.autocommit = True
        sql = database.cursor()
        return (
            lambda value: sql.execute("CREATE TABLE IF NOT EXISTS pg (v TEXT); INSERT INTO pg VALUES (%s)", [value]),
            lambda: sql.execute("SELECT group_concat(v) FROM pg") or sql.fetchone()[0],
        )
    if library == "pylibmc":
        cache = pylibmc.Client([f"127.0.0.1:{port}"], binary=True, username=name, password=secret,
                               behaviors={"_poll_timeout": 60000})
    else:
        cache = pymemcache.Client(("127.0.0.1", port), default_noreply=False)
        cache.set("login", f"{name} {secret}")
    return lambda value: cache.set(library, value.encode()), lambda: cache.get(library).decode()


for line in sys.stdin:
    verb, *words = line.split()
    try:
        if verb == "open":
            write, read = connect(*words)
        elif verb == "write":
            write(*words)
        print(read() if verb == "read" else "", flush=True)
    except Exception as failure:
        print("!", repr(failure), flush=True)
