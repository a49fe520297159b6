"""A seed's commands: plain or spoilt, alone or in transactions and scripts."""
from random import Random
from typing import NamedTuple

import grammar
from dialogues import DIALOGUES
from values import KEYS, Values

WHOLE_STORE = {"DBSIZE", "KEYS", "FLUSHDB"}
BLOCKING = {"BLPOP", "BRPOP", "BRPOPLPUSH", "BLMOVE", "BLMPOP", "BZPOPMIN", "BZPOPMAX", "BZMPOP"}
CLAIMS = {"XCLAIM", "XAUTOCLAIM"}
# None of them is a time, which would make a command wait for long or a key expire during the run.
JUNK = ["nope", "", "-1", "1x", "nan"]

# ARGV holds the commands, each after its number of words.
SCRIPT = (
    "redis.setresp(%d) local replies, at = {}, 1 while at <= #ARGV do local last = at + ARGV[at] "
    "replies[#replies + 1] = redis.%s(unpack(ARGV, at + 1, last)) or false at = last + 1 end "
    "return replies"
)


class Step(NamedTuple):
    """A command, with those that it executes if it is EXEC or EVAL."""

    words: list
    inner: tuple = ()


class Workload:
    def __init__(self, seed, groups):
        self.random = Random(seed)
        self.values = Values(self.random)
        self.several_groups = groups > 1

    def batch_size(self):
        return self.random.choice([1, 2, 5, 20, 100])

    def next_steps(self):
        dice = self.random.random()
        if dice < 0.04:
            return self.transaction()
        if dice < 0.08:
            return self.script()
        if dice < 0.081:
            return self.long_stream()
        return [Step(self.perhaps_spoilt(grammar.draw(self.random, self.values)))]

    def perhaps_spoilt(self, words):
        # After a refused SELECT the store serves no keys, on purpose.
        if self.random.random() > 0.06 or words[0] in ("DUMP", "SELECT") or words[:2] == ["ZADD", "lex"]:
            return words
        # Without one of its words, an id would stand for a time so short that the clocks decide.
        at = self.random.randint(5 if words[0] in CLAIMS or "IDLE" in words else 1, len(words))
        junk = self.random.choice(JUNK)
        if at == len(words):
            return words + [junk]
        if words[at] in KEYS and words[0] in DIALOGUES:
            return words
        if words[at].isupper() and self.random.random() < 0.3:
            return words[:at] + [words[at].lower()] + words[at + 1 :]
        if words[at] in KEYS or self.random.random() < 0.5:
            return words[:at] + words[at + 1 :]
        return words[:at] + [junk] + words[at + 1 :]

    def inner_commands(self, allowed):
        commands = []
        for _ in range(self.random.randint(1, 5)):
            words = grammar.draw(self.random, self.values)
            refused = words[0] in DIALOGUES or (self.several_groups and words[0] in WHOLE_STORE)
            if not refused and allowed(words):
                commands.append(words)
        return commands

    def transaction(self):
        inner = tuple(map(self.perhaps_spoilt, self.inner_commands(lambda words: words[0] != "KEYS")))
        end = Step(["EXEC"], inner) if self.random.random() < 0.95 else Step(["DISCARD"])
        return [Step(["MULTI"]), *map(Step, inner), end]

    def script(self):
        # Redis 7.0 refuses blocking commands in scripts, and later releases run them.
        inner = self.inner_commands(lambda words: words[0] not in BLOCKING and "BLOCK" not in words)
        if self.several_groups:  # a script reaches only its declared keys, which are of one database
            inner = [words for words in inner if words[0] not in ("SELECT", "MOVE") and "DB" not in words]
        else:
            inner = [self.perhaps_spoilt(words) for words in inner]
        keys = sorted({word for words in inner for word in words if word in KEYS})
        source = SCRIPT % (self.random.choice([2, 2, 3]), self.random.choice(["call", "pcall"]))
        arguments = [word for words in inner for word in [str(len(words)), *words]]
        return [Step(["EVAL", source, str(len(keys)), *keys, *arguments], tuple(inner))]

    def long_stream(self):
        """No single command adds many entries."""
        draw, key = self.values.draw, self.values.key_of("stream")
        count = self.random.randint(50, 250)
        return [Step(["XADD", key, *draw("new_id"), *draw("member"), *draw("text")]) for _ in range(count)]
