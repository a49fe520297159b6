"""Sends one Redis command. With `load`, increments counters in the store and in CRAQ until the file `enough` is there."""
import itertools
import os
import socket
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor

folder, *words = sys.argv[1:]
with open(f"{folder}/admin.user") as file:
    user, secret = file.read().strip().split(":", 1)
tls = ssl.create_default_context(cafile=f"{folder}/ca.pem")


def call(stream, command):
    stream.write(command.encode() + b"\r\n")
    stream.flush()
    return stream.readline().decode().strip()


def connect(host, port):
    return tls.wrap_socket(socket.create_connection((host, port), 40), server_hostname=host).makefile("rwb")


def store(host):
    stream = connect(host, 7410)
    call(stream, f"AUTH {user} {secret}")
    return stream


def craq(host):
    stream = connect(host, 7419)
    login = f"{user} {secret}"
    call(stream, f"set login 0 0 {len(login)}\r\n{login}")
    call(stream, "add counter 0 0 1\r\n0")
    return stream


def count(name, login, command):
    """Goes to the next node after each failure, whose increment may or may not have happened."""
    last, unknown, writes, pause, then = 0, 0, 0, 0, time.time()
    for host in itertools.cycle(["10.0.0.1", "10.0.0.2", "10.0.0.3"]):
        try:
            stream = login(host)
            while not os.path.exists("enough"):
                unknown += 1
                value = int(call(stream, command).lstrip(":"))
                assert 1 <= value - last <= unknown, f"{name} has lost or doubled a write: {value} after {last}"
                last, unknown, writes = value, 0, writes + 1
                pause, then = max(pause, time.time() - then), time.time()
                time.sleep(0.05)
        except (OSError, ValueError):
            time.sleep(0.1)
        if os.path.exists("enough"):
            assert time.time() - then < 10, f"{name} takes no writes"
            return f"{name}: {writes} writes, none lost or doubled; longest pause {pause:.1f} s"


if words == ["load"]:
    with ThreadPoolExecutor() as pool:
        runs = [pool.submit(count, "the store", store, "INCR counter"), pool.submit(count, "CRAQ", craq, "incr counter 1")]
        print("\n".join(run.result() for run in runs))
else:
    print(call(store("10.0.0.2"), " ".join(words)))
