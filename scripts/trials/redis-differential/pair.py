"""A connection to each server, over which both get the same commands."""
from dialogues import DIALOGUES
from replies import Difference
from resp import Connection
from values import KEYS
from workload import Step

READS = [["GET"], ["LRANGE", "0", "-1"], ["HGETALL"], ["SMEMBERS"], ["ZRANGE", "0", "-1", "WITHSCORES"],
         ["XRANGE", "-", "+"], ["TTL"], ["XPENDING", "g"]]
CONCERN_ALL_KEYS = {"SELECT", "FLUSHDB"}


class Pair:
    """Begins with both servers empty."""

    def __init__(self, store_port, redis_port, protocol, judge):
        self.store = Connection(store_port, protocol)
        self.redis = Connection(redis_port, protocol)
        self.judge = judge
        self.history = []
        for connection in (self.store, self.redis):
            reply = connection.call("FLUSHALL")
            if reply.kind != "+":
                raise SystemExit(f"redis-differential: FLUSHALL is answered {reply}")

    def close(self):
        self.store.close()
        self.redis.close()

    def abandon(self):
        """Closes after the rest of the pipeline, which must not run once the servers are emptied."""
        for connection in (self.store, self.redis):
            connection.drain()
        self.close()

    def remember(self, words):
        self.history.append(words)

    def last_on_keys_of(self, words, count):
        keys = set(words) & set(KEYS) or set(KEYS)
        return [old for old in self.history if old[0] in CONCERN_ALL_KEYS or keys & set(old)][-count:]

    def ask(self, words):
        self.remember(words)
        return self.store.call(*words), self.redis.call(*words)

    def run(self, steps):
        """Pipelines what it can, and raises the first Difference."""
        pipeline = []
        for step in steps:
            name = step.words[0]
            if name in DIALOGUES:
                self.pipeline(pipeline)
                pipeline = []
                self.guarded(step.words, lambda: DIALOGUES[name](self, step.words))
            else:
                pipeline.append(step)
        self.pipeline(pipeline)

    def pipeline(self, steps):
        commands = [step.words for step in steps]
        if commands:
            self.guarded(commands[0], lambda: self.store.send(commands))
            self.redis.send(commands)
        for words, inner in steps:
            for executed in inner if words[0] == "EVAL" else [words]:
                self.remember(executed)
            self.judge.compare(words, self.guarded(words, self.store.read), self.redis.read(), inner)

    @staticmethod
    def guarded(words, action):
        try:
            return action()
        except (OSError, ValueError) as error:
            raise Difference(words, repr(error), "(not read)", "no usable reply") from error

    def audit(self, keys):
        """Compares all that these keys hold, since a wrong write may have had the right reply."""
        known = len(self.history)
        try:
            self.pipeline([Step([read[0], key, *read[1:]]) for key in keys for read in READS])
            self.pipeline([Step(["XINFO", "STREAM", key, "FULL", "COUNT", "0"]) for key in keys])
        finally:
            del self.history[known:]
