"""leak.py KIND USER_FILE [once]: a program that opens connections and never closes them.

It writes its first refusal to the file `refused`, and ends when there is a file `stop`. With `once` it prints one answer.
"""
import http.client
import itertools
import json
import pathlib
import socket
import ssl
import struct
import sys
import time

HOST = "10.0.0.1"
name, secret = pathlib.Path(sys.argv[2]).read_text().strip().split(":")
login = {"Authorization": "Bearer " + secret}
tls = ssl.create_default_context(cafile="ca.pem")
kept = []


def keep(connection):
    kept.append(connection)
    return connection


def memcached(_):
    port = keep(socket.create_connection((HOST, 7419), 10))
    both = f"{name} {secret}"
    port.sendall(f"set login 0 0 {len(both)}\r\n{both}\r\n".encode())
    answer = port.recv(999).decode()
    return answer == "STORED\r\n", answer


def zookeeper(number):
    port = keep(socket.create_connection((HOST, 7415), 10))

    def sized(data):
        return struct.pack(">i", len(data)) + data

    port.sendall(sized(struct.pack(">iqiq", 0, 0, 40_000, 0) + sized(bytes(16))))
    port.recv(999)
    port.sendall(sized(struct.pack(">iii", -4, 100, 0) + sized(b"digest") + sized(f"{name}:{secret}".encode())))
    return bool(port.recv(999)), f"closed after {number}"


def ask(connection, method, path, body=None):
    connection.request(method, path, body, login)
    answer = connection.getresponse()
    return answer.status == 200, answer.read().decode()


def admin_port():
    return keep(http.client.HTTPSConnection(HOST, 17412, timeout=10, context=tls))


def hrana(_):
    return ask(keep(http.client.HTTPConnection(HOST, 17411, timeout=10)), "GET", "/v2")


def admin(_):
    return ask(admin_port(), "GET", "/health")


def uploads(_):
    return ask(admin_port(), "POST", "/gfs/begin-append", json.dumps([f"/{name}/large"]) + "\n")


def calls(_):
    """A call whose body never comes. A refusal comes only behind the body, so a second call asks."""
    port = admin_port()
    port.request("POST", "/gfs/stat", headers={**login, "Content-Length": "99"})
    time.sleep(0.1)
    return ask(admin_port(), "POST", "/gfs/stat", json.dumps([f"/{name}"]) + "\n")


connect = globals()[sys.argv[1]]
for count in itertools.count():
    taken, text = connect(count)
    if len(sys.argv) > 3:
        print(text)
        sys.exit()
    if not taken:
        break
pathlib.Path("refused").write_text(text)
while not pathlib.Path("stop").exists():
    time.sleep(0.1)
