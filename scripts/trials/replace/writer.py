"""Increments a key at one node, each time after the last reply, and prints the time of each success."""
import socket
import ssl
import sys
import time

host, folder = sys.argv[1:]
with open(f"{folder}/admin.user") as file:
    user, secret = file.read().strip().split(":", 1)
tls = ssl.create_default_context(cafile=f"{folder}/ca.pem")
port = tls.wrap_socket(socket.create_connection((host, 7410)), server_hostname=host).makefile("rwb")


def call(command):
    port.write(command.encode() + b"\r\n")
    port.flush()
    return port.readline().decode()


assert call(f"AUTH {user} {secret}").startswith("+OK")
last, unknown = None, 0
while True:
    reply = call("INCR counter")
    if reply.startswith("-"):
        unknown += 1
        print(reply, end="", file=sys.stderr, flush=True)
        continue
    if last is not None and not 1 <= int(reply[1:]) - last <= 1 + unknown:
        sys.exit(f"a write is lost or doubled: {reply!r} after {last}")
    last, unknown = int(reply[1:]), 0
    print(time.time(), flush=True)
    time.sleep(0.02)
