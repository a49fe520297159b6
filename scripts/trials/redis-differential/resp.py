"""A connection that keeps the protocol's types. Texts are Latin-1, so each character is a byte."""
import socket
from contextlib import suppress
from typing import Any, NamedTuple

PATIENCE_SECONDS = 30


class Reply(NamedTuple):
    """The type's first byte, with a text, a list of replies (flat for a map) or None."""

    kind: str
    value: Any

    def items(self):
        return self.value if isinstance(self.value, list) else []

    def __str__(self):
        if isinstance(self.value, list):
            return f"{self.kind}[{' '.join(map(str, self.value))}]"
        return self.kind + ("nil" if self.value is None else ascii(self.value))


class Connection:
    def __init__(self, port, protocol=2):
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.unanswered = 0
        if protocol != 2:
            self.call("HELLO", str(protocol))

    def send(self, commands):
        text = "".join(
            f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)
            for words in commands
        )
        self.unanswered += len(commands)
        self.socket.sendall(text.encode("latin-1"))

    def read(self):
        self.unanswered -= 1
        return self.parse()

    def drain(self):
        with suppress(OSError, ValueError):
            while self.unanswered:
                self.read()

    def parse(self):
        line = self.input.readline().decode("latin-1")
        if not line.endswith("\r\n"):
            raise ConnectionError("the server has closed the connection")
        kind, rest = line[0], line[1:-2]
        if kind == "_" or (kind in "$*" and rest == "-1"):
            return Reply(kind, None)
        if kind in "$=":
            return Reply(kind, self.input.read(int(rest) + 2)[:-2].decode("latin-1"))
        if kind in "*~>%":
            return Reply(kind, [self.parse() for _ in range(int(rest) * (2 if kind == "%" else 1))])
        return Reply(kind, rest)

    def call(self, *words):
        self.send([words])
        return self.read()

    def close(self):
        self.input.close()
        self.socket.close()
