"""Sends seeded commands as bytes, and prints each with its answer: raw.py WORK PORT SEED STEPS."""
import base64
import random
import re
import socket
import struct
import sys

work, (port, seed, steps) = sys.argv[1], map(int, sys.argv[2:])
pick = random.Random(seed).choice
VALUES = ["", "v", "flush_all", "a\r\nflush_all\r\n", "\xff\x00\x80", "x" * 5000]
COUNTS = [0, 1, 9, 2**31, 2**32, 2**63 - 1, 2**63, 2**64 - 1]
FLAGS = [0, 1, 2**16, 2**31, 2**32 - 1]
TIMES = [0, 0, 5000, 90000, 2592000]
ENDED = [-1, 2592001, 2**32 - 1]
tokens = {}


def connect():
    client = socket.create_connection(("127.0.0.1", port), 120)
    client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return client.makefile("rwb")


def show(command, answer):
    print(*(re.sub("x{99,}", lambda xs: f"x*{len(xs[0])}", ascii(it)) for it in (command, answer)), sep="\t")


def ask(stream, command, key=None):
    """Hides what the protocol leaves open: CAS values, the exact second, and a counter's padding."""
    stream.write((command.replace("TOKEN", tokens.get(key, str(2**50))) + "\r\nmn\r\n").encode("latin1"))
    stream.flush()
    answer = []
    while (line := stream.readline().decode("latin1")) not in ("MN\r\n", ""):
        if token := re.match(r"(?:VALUE \S+ \d+ \d+ |(?:VA|HD).* c)([1-9]\d*)", line):
            tokens[key] = token[1]
            line = line[: token.start(1)] + "TOKEN" + line[token.end(1) :]
        if size := re.match(r"(?:VALUE \S+ \d+|VA) (\d+)", line):
            value = stream.read(int(size[1]) + 2).decode("latin1")
            line = line[: size.start(1)] + line[size.end(1) :] + re.sub(r"^(\d+) +\r", "\\1\r", value)
        answer.append(re.sub(r" t(\d+)", lambda left: f" t{round(int(left[1]), -3)}", line))
    show(command, "".join(answer) + ("" if line else "closed"))


def some(*flags):
    chosen = []
    for flag in flags:
        if pick([False, False, True]):
            chosen.insert(pick(range(len(chosen) + 1)), flag)
    return " ".join(chosen)


def classic(key, counter, value):
    time, quiet = pick(TIMES * 3 + ENDED), pick(["", "", " noreply"])
    item = f"{key} {pick(FLAGS)} {time} {len(value)}"
    return pick(
        [f"{name} {item}{quiet}\r\n{value}" for name in ("set", "add", "replace", "append", "prepend")]
        + [f"{name} {pick([key, counter, counter])} {pick(COUNTS)}{quiet}" for name in ("incr", "decr")]
        + [f"cas {item} TOKEN{quiet}\r\n{value}", f"gets {key}", f"get k0 {counter} {key}", f"gats {time} {key}"]
        + [f"touch {key} {time}{quiet}", f"delete {key}{quiet}", f"add {counter} 0 0 2\r\n10"]
    )


def meta(key, counter, value):
    """Avoids two slips of memcached 1.6.18: mg may return a key unencoded, and ma with N ignores q."""
    key, coded = (base64.b64encode(b"a \r\n\xff").decode(), "b") if key == "k0" else (key, "")
    time, echo = f"T{pick(TIMES)}", ("k", "Oabc", "q")
    store = some(f"T{pick(TIMES * 3 + ENDED)}", f"F{pick(FLAGS)}", "M" + pick("SERAP"), "c", "CTOKEN", *echo)
    count = some(f"D{pick(COUNTS)}", f"J{pick(COUNTS)}", "M" + pick("ID+-"), time, *"tvk", "O1")
    return pick(
        [f"ms {key} {len(value)} {coded} {store}\r\n{value}"] * 2
        + [f"mg {key} {coded} {some(*'vfcstuq', time, 'O1' if coded else 'k')}", f"md {counter} q"]
        + [f"mg {key} {coded} v f c {some('N5000', 'R50000')} t"] * 2
        + [f"md {key} {coded} {some('I', 'CTOKEN', time, *echo)}"]
        + [f"ma {counter} {pick(['N5000', 'N0', 'q'])} {count}"] * 2
    )


def binary(stream, key, counter, value):
    time = pick(TIMES * 3 + [2592001, 2**31, 2**32 - 1])
    code, extras, key, value = pick(
        [(pick([1, 2, 3, 0x11, 0x12, 0x13]), struct.pack(">II", pick(FLAGS), time), key, value)] * 2
        + [(pick([0x0E, 0x0F, 0x19, 0x1A]), b"", key, value), (pick([4, 0x14]), b"", pick([key, counter]), "")]
        + [(pick([0, 9, 0x0C, 0x0D]), b"", pick([key, counter]), "")] * 2
        + [(pick([0x1D, 0x1E]), struct.pack(">I", time), key, "")]
        + [(pick([5, 6, 0x15, 0x16]), struct.pack(">QQI", pick(COUNTS), pick(COUNTS), time), counter, "")]
    )
    header, body = struct.Struct(">BBHBxHIIQ"), extras + (key + value).encode("latin1")
    compares = code in (1, 2, 3, 4, 0x0E) and pick([False, True])
    stream.write(header.pack(0x80, code, len(key), len(extras), 0, len(body), 7, compares * tokens.get(key, 2**50)))
    stream.write(body + header.pack(0x80, 0x0A, 0, 0, 0, 0, 0, 0))
    stream.flush()
    answers = []
    while (got := header.unpack(stream.read(24)))[1] != 0x0A:
        if got[7]:
            tokens[key] = got[7]
        answers.append((*got[:5], got[6], got[7] != 0, stream.read(got[5]).rstrip(b" ")))
    show((code, compares, body), answers)


def edges():
    numbers = [2**bits + more for bits in (31, 32, 63, 64) for more in (-1, 0)]
    for n in numbers + [0, -1, -(2**31), 2592000, 2592001, "+5000", "05000", "1.5", "0x10", "x"]:
        yield from (f"set e {n} 0 1\r\n1", f"set e 0 {n} 1\r\n1", f"touch e {n}", f"gat {n} e", f"incr e {n}")
        yield from (f"decr e {n}", f"set e 0 0 {len(str(n))}\r\n{n}\r\nincr e 1", f"delete e {n}", f"ma e v D{n}")
        yield from (f"ms e 1 F{n}\r\n1", f"ms e 1 T{n}\r\n1", f"mg e T{n}", f"md e\r\nma e N0 J{n} v")
    for n in (0, -1, 2**63, 2**64 - 1, 2**64):
        yield from (f"cas e 0 0 1 {n}\r\n1", f"ms e 1 C{n}\r\n1", f"md e C{n}", f"ma e C{n}")
    for size in (1000000, 2**20, 2**20 + 1):
        for line in ("set e 0 0 %d", "set e 0 0 %d noreply", "replace e 0 0 %d", "append e 0 0 %d", "ms e %d"):
            yield line % size + "\r\n" + "x" * size
    for key in ("x" * 250, "x" * 251):
        yield from (f"set {key} 0 0 1\r\n1", f"ms {key} 1\r\n1", f"delete {key}", f"mg {key} v", f"incr {key} 1")
    yield from ("ms note 9 T0\r\nflush_all", "ms e 9 !\r\nflush_all", "ms e 9 MX\r\nflush_all", "set e 0 0 1\r\n12")
    yield from ("mg e h", "mg e l", "me e", "ms e 1 I C1\r\n1", "ms e 1 MA s\r\n1", "md e x", "ms e 1 E5\r\n1")
    yield from ("mg e O" + "o" * 31, "mg e O" + "o" * 32, "mg e v v", "mg ? b", "mg e Pa Lb", "mg", "get", "gat 5")
    yield from ("set e 0 0 3\r\n1 a\r\nincr e 1", "stats reset", "bogus", "flush_all x", "flush_all -1", "flush_all 0")


ask(connect(), "flush_all")
if work == "edges":
    for edge in edges():
        ask(connect(), f"set e 0 0 1 noreply\r\n7\r\n{edge}\r\nget e")
else:
    shared = connect()
    for _ in range(steps):
        drawn = f"k{pick(range(3))}", f"n{pick(range(2))}", pick(VALUES)
        if work == "binary":
            binary(shared, *drawn)
        else:
            ask(shared, {"classic": classic, "meta": meta}[work](*drawn), drawn[0])
