"""Judges what the clients saw. Each judge returns figures, and faults that must all be 0.

A client prints one Event a line. Times are nanoseconds of Linux's monotonic clock, which all
processes share: `asked` before the attempt, `at` when the line was printed. The kinds:

  busy, held (detail: since when), released, kept (the token was still there after the release)
  granted, refused (detail: the user)
  sent, counted, unknown (detail: the key, a new one for each INCR)
"""
from collections import Counter, namedtuple

LEASE_MS = 3000
LIMIT = 10
SAFE_LEASE_NS = LEASE_MS * 980_000  # The store's time may run 1 % fast, and is rounded.

Event = namedtuple("Event", "name port kind asked at detail")
Kill = namedtuple("Kill", "port before after")


def parse(line):
    name, port, kind, asked, at, detail = line.split()
    return Event(name, int(port), kind, int(asked), int(at), detail)


def of(events, *kinds):
    return [event for event in events if event.kind in kinds]


def lock(events):
    """A client holds a lock until it starts to release it, or until its lease ends.

    >>> lock([parse("x 1 held 0 9 1"), parse("x 2 held 0 7 5"), parse("x 1 kept 0 10 -")])[1]
    {'two holders': 1, 'not given back': 1, 'never contended': 1}
    """
    holds = sorted((int(e.detail), min(e.at, e.asked + SAFE_LEASE_NS)) for e in of(events, "held"))
    overlaps = free_from = 0
    for start, end in holds:
        overlaps += start < min(end, free_from)
        free_from = max(free_from, end)
    kept = sum(e.at < e.asked + SAFE_LEASE_NS for e in of(events, "kept"))
    busy = len(of(events, "busy"))
    return (
        {"held": len(holds), "given back": len(of(events, "released")), "refused": busy},
        {"two holders": overlaps, "not given back": kept, "never contended": int(busy == 0)},
    )


def limiter(events):
    """
    >>> limiter([parse("x 1 granted 0 1 u")] * (LIMIT + 1))[1]
    {'users over the limit': 1, 'never refused': 1}
    """
    grants = Counter(e.detail for e in of(events, "granted")).values()
    refused = len(of(events, "refused"))
    return (
        {"users": len(grants), "granted": sum(grants), "refused": refused},
        {"users over the limit": sum(n > LIMIT for n in grants), "never refused": int(refused == 0)},
    )


def counter(events, values, kills):
    """Lettuce and ioredis send a command again if its own node died. No server can tell that from a
    new command, so it is shown, but is no fault.

    >>> events = [parse(f"x 1 {kind} 0 9 {key}") for kind in ("sent", "counted") for key in "ab"]
    >>> counter(events, {"a": 2, "b": 0}, [Kill(2, 4, 5)])[1]
    {'lost': 1, 'counted twice': 1}
    """
    ended = {e.detail: e.at for e in of(events, "counted", "unknown")}

    def lost_its_node(e):
        end = ended.get(e.detail, float("inf"))
        return any(k.port == e.port and e.asked < k.after and k.before < end for k in kills)

    twice = [e for e in of(events, "sent") if values[e.detail] > 1]
    resent = sum(map(lost_its_node, twice))
    counted = of(events, "counted")
    return (
        {
            "acknowledged": len(counted),
            "errors": len(of(events, "unknown")),
            "twice as the client's own node was killed": resent,
        },
        {"lost": sum(values[e.detail] == 0 for e in counted), "counted twice": len(twice) - resent},
    )
