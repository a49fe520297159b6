"""Writes numbered records to one SQLite database and one log, or checks them.

    writers.py write MOUNT NAME    until it is killed; prints each record that is durable
    writers.py check MOUNT FILE... against what the writers have printed, in files of their names
"""
import itertools
import os
import sqlite3
import sys
import time
from pathlib import Path

mount = Path(sys.argv[2])
database = sqlite3.connect(mount / "db", timeout=120, isolation_level=None)


def write(name):
    database.execute("pragma synchronous = extra")
    log = os.open(mount / "log", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o644)
    for number in itertools.count():
        database.execute("begin immediate")
        database.execute("create table if not exists records (writer, number, earlier)")
        database.execute("insert into records select ?, ?, count(*) from records", (name, number))
        database.execute("commit")
        os.write(log, f"{name} {number}\n".encode())
        os.fsync(log)
        print(number, flush=True)
        time.sleep(0.05)  # SQLite's locks are not fair


def check(files):
    assert database.execute("pragma integrity_check").fetchall() == [("ok",)]
    rows = database.execute("select * from records order by rowid").fetchall()
    assert [row[2] for row in rows] == list(range(len(rows))), "transactions have overlapped"
    lines = [line.split() for line in (mount / "log").read_text().splitlines()]
    for records in rows, lines:
        assert {record[0] for record in records} == {file.name for file in files}
        for file in files:
            durable = len(file.read_text().split())
            found = [int(record[1]) for record in records if record[0] == file.name]
            assert found in (list(range(durable)), list(range(durable + 1))), (file, found)
    print(len(rows), "rows and", len(lines), "lines are exact")


if sys.argv[1] == "write":
    write(sys.argv[3])
else:
    check([Path(file) for file in sys.argv[3:]])
