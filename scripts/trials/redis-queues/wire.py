"""A Redis client that never repeats a command, and hands over each reply of a pipeline that breaks off."""
import socket

HOST = "127.0.0.1"
NOT_EXECUTED = ("CLUSTERDOWN", "BUSY", "TRYAGAIN", "READONLY", "LOADING")


class Refusal(Exception):
    """An error reply."""

    @property
    def code(self):
        return str(self).split()[0]

    @property
    def passes(self):
        return self.code in (*NOT_EXECUTED, "UNKNOWN")


class Connection:
    """Speaks RESP2, with ASCII text for keys and values."""

    def __init__(self, port):
        self.socket = socket.create_connection((HOST, port), timeout=60)
        self.replies = self.socket.makefile("rb")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.replies.close()
        self.socket.close()

    def send(self, commands):
        parts = []
        for command in commands:
            parts.append(f"*{len(command)}\r\n")
            parts += [f"${len(word)}\r\n{word}\r\n" for word in map(str, command)]
        self.socket.sendall("".join(parts).encode("ascii"))

    def receive(self):
        """Returns an error reply like any other."""
        line = self.replies.readline()
        if not line.endswith(b"\r\n"):
            raise ConnectionError("the server closed the connection")
        kind, rest = line[:1], line[1:-2]
        if kind == b"+":
            return rest.decode()
        if kind == b"-":
            return Refusal(rest.decode())
        number = int(rest)
        if kind == b":":
            return number
        if number < 0:
            return None
        if kind == b"*":
            return [self.receive() for _ in range(number)]
        value = self.replies.read(number + 2)
        if len(value) < number + 2:
            raise ConnectionError("the server closed the connection")
        return value[:-2].decode()

    def pipeline(self, commands):
        self.send(commands)
        replies = [self.receive() for _ in commands]
        for command, reply in zip(commands, replies):
            if isinstance(reply, Refusal):
                raise Refusal(f"{reply} (to {' '.join(map(str, command[:2]))})")
        return replies

    def call(self, *command):
        return self.pipeline([command])[0]

    def whole_list(self, key):
        """In pages, because a reply has a limit."""
        elements = []
        while page := self.call("LRANGE", key, len(elements), len(elements) + 9999):
            elements += page
        return elements


def call(port, *command):
    with Connection(port) as connection:
        return connection.call(*command)


def info(port, section):
    return dict(line.split(":", 1) for line in call(port, "INFO", section).splitlines() if ":" in line)
