"""The keys and other arguments of commands. They are few, so that commands meet each other's data."""

TYPES = ["string", "list", "hash", "set", "zset", "stream"]
SHARED_KEYS = [f"{kind}{number}" for kind in TYPES for number in (1, 2)]
KEYS = SHARED_KEYS + ["lex", "text", "none"]

MOST = 2**63 - 1
MEMBERS = list("abcdefab") + ["", "0", "1", "-7", "007", "300", "m1", "m20", "ab", "\x00\xff\r\n", "x" * 70]
LAST_ID = f"{2**64 - 1}-{2**64 - 1}"

# For each name the usual values, and odd ones.
CHOICES = {
    "member": (MEMBERS, ["\x80", "a b", str(MOST), str(-MOST - 1), "70000", "5000000000", "y" * 5000]),
    "text": (["v", "w", "", "1", "10", "-3", "2.5"], [str(MOST), " 1", "1e3", "01", "\xfe\x00", "z" * 300]),
    "count": ([0, 1, 1, 2, 3, 5], [-1, 40, 1000]),
    "signed": ([-3, -2, -1, 0, 1, 1, 2, 3, 5], [-40, 40, 1000]),
    "length": ([3, 10, 50, 200, 1000], [-1, 0, 1]),
    "page": ([1, 3, 10, 100], [0, -1, 5000]),
    "index": ([0, 0, 0, 1, 2, 5, -1, -1, -1, -2, -5], [64, 130, -130, 1000, -1000, MOST, -MOST - 1]),
    "integer": ([0, 1, -1, 5, 100, -128, 255], [MOST, -MOST - 1, MOST + 1, 2**31, "+1", "1.0"]),
    "fraction": (["1", "0.1", "0.2", "-2.5", "1e3"], ["inf", "nan", "-0", ".5", "3.0e-5"]),
    "score": (
        [0, 1, 1, 2, 3, -1, 10, "1.5", "0.1", "0.2", "-2.25"],
        ["inf", "+inf", "-inf", "-0", "1e17", "0.30000000000000004", "1e-7", "1e21", "1e308", "5e-324",
         "9007199254740993", "1798761600000.123", "123456789012345678", ".5", "0.0001"],
    ),
    "weight": ([1, 1, 2, -1, 0, "0.5"], ["inf", "-inf", "0.1", "nan"]),
    "timeout": (["0.001", "0.002"], ["-1"]),
    "pattern": (["*", "a*", "m1*", "?", "*1", "[a-c]*", "*s*"], ["", "[^a]", "\\a", "m?0"]),
    "lex": (["lex"], ["text", "none"]),
    "bits": (["u1", "u4", "u8", "i5", "i8", "i16", "u32", "u63", "i64"], ["u64", "i0", "i65", "x8", "i1"]),
    "offset": ([0, 1, 7, 8, 13, 100, "#0", "#1", "#3"], [-1, "#-1", 2000]),
    "group": (["g", "g", "g", "ab"], ["", "streams", "\xff"]),
    "consumer": (["c", "bb", "d"], ["", "streams", "\xfe\x00"]),
    "idle": ([0, 7_200_000], [-5]),
    "least_idle": ([0, 0, 3_600_000], [-1]),
    "database": ([0, 0, 0, 0, 1], [15]),
    "seconds": ([100_000, 200_000], [0, -1]),
    "deadline": ([4_000_000_000, 4_100_000_000, 4_200_000_000], [1]),
}


class Values:
    """The source of one seed's arguments."""

    def __init__(self, random):
        self.random = random
        self.millis = 1
        self.counted = 1

    def draw(self, name):
        """The words for <name>."""
        if name in CHOICES:
            value = self.pick(*CHOICES[name])
        elif name in TYPES:
            value = self.key_of(name)
        else:
            value = getattr(self, name)()
        return [str(word) for word in (value if isinstance(value, list) else [value])]

    def pick(self, usual, odd):
        return self.random.choice(odd if self.random.random() < 0.12 else usual)

    def key(self):
        return self.random.choice(SHARED_KEYS)

    def key_of(self, kind):
        return self.key() if self.random.random() < 0.06 else f"{kind}{self.random.randint(1, 2)}"

    def twins(self):
        """Mostly of one type, or else soon no key would have the type of its name."""
        kind = self.random.choice(TYPES)
        return [self.key_of(kind), self.key_of(kind)]

    def counted_keys(self, *kinds):
        self.counted = self.random.randint(1, 3)
        keys = [self.key_of(self.random.choice(kinds)) for _ in range(self.counted)]
        return [self.counted if self.random.random() < 0.97 else self.random.choice([0, 9])] + keys

    def lists(self):
        return self.counted_keys("list")

    def sets(self):
        return self.counted_keys("set")

    def zsets(self):
        return self.counted_keys("zset")

    def sources(self):
        return self.counted_keys("zset", "zset", "set")

    def weights(self):
        return [self.pick(*CHOICES["weight"]) for _ in range(self.counted)]

    def number(self):
        return self.random.randrange(-100, 500)

    def many(self):
        return f"m{self.random.randrange(500)}"

    def bound(self):
        score = self.random.choice(self.draw("score") * 2 + ["-inf", "+inf"])
        return self.pick(["", "", "("], ["", "(", "(", "["]) + score

    def edge(self):
        member = self.random.choice(self.draw("member") + [self.many()])
        return self.pick(["-", "+", "[" + member, "(" + member], ["[", "(", "a", "+a"])

    def new_id(self):
        self.millis += self.random.randint(0, 1)
        now = self.millis
        return self.pick([f"{now}-*", f"{now}-*", f"{now}-{self.random.randrange(4)}", now],
                         ["0-0", "0-*", "0-1", f"{now}-{2**64 - 1}", f"{now}-", f"{now - 1}-*"])

    def late_id(self):
        self.millis += 1
        return f"{self.millis}-1"

    def id(self):
        millis = max(0, self.millis - int(self.random.expovariate(0.1)))
        return self.pick([millis, f"{millis}-0", f"{millis}-1"], ["0", "0-0", "-", "1-x", f"{2**64}"])

    def from_id(self):
        return self.pick(["-", self.id(), f"({self.id()}"], ["+", "(-", f"({LAST_ID}"])

    def to_id(self):
        return self.pick(["+", "+", self.id(), f"({self.id()}"], ["-", "(0-0", LAST_ID])

    def unread(self):
        return self.pick([">", ">", ">", 0, self.id()], [">", ">", "$", "+"])

    def after_id(self):
        return self.pick([0, self.id(), self.id()], ["$", "$", ">", LAST_ID])
