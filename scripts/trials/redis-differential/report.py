"""What a run prints. Only the first differences of a kind are shown, so that no kind hides the others."""
from collections import Counter
from os.path import commonprefix

SHOWN_OF_A_KIND = 2
HISTORY = 8
WIDTH = 300


def command(words):
    text = " ".join(word if word.isascii() and word.isprintable() and word and " " not in word else ascii(word)
                    for word in words)
    return text if len(text) <= WIDTH else f"{text[:WIDTH]}... ({len(words)} words)"


def excerpts(store, redis):
    """Of long replies, the part where they begin to differ."""
    same = len(commonprefix([store, redis]))
    start = same - WIDTH // 3 if same > WIDTH * 2 // 3 else 0
    return [
        ("..." if start else "") + text[start : start + WIDTH] + ("..." if len(text) > start + WIDTH else "")
        for text in (store, redis)
    ]


class Report:
    def __init__(self):
        self.kinds = Counter()

    def difference(self, seed, protocol, difference, pair):
        store, redis = str(difference.store), str(difference.redis)
        kind = f"{difference.words[0]}: {difference.why} (store {store[0]}, Redis {redis[0]})"
        self.kinds[kind] += 1
        if self.kinds[kind] > SHOWN_OF_A_KIND:
            return
        print(f"\nseed {seed}, RESP{protocol}, {difference.why}: {command(difference.words)}")
        print("  store: {}\n  Redis: {}".format(*excerpts(store, redis)))
        print("  the last commands on its keys:")
        for words in pair.last_on_keys_of(difference.words, HISTORY):
            print(f"    {command(words)}")

    def summary(self, commands, judge):
        wordings = judge.wordings
        for (store, redis), cases in wordings.items():
            print(f"\nother words, {len(cases)} times, as for {command(min(cases, key=len))}")
            print(f"  store: {ascii(store)}\n  Redis: {ascii(redis)}")
        print()
        for kind, count in self.kinds.most_common():
            print(f"{count:6} {kind}")
        print(
            f"redis-differential: {commands} commands, {sum(self.kinds.values())} differences,"
            f" {sum(map(len, wordings.values()))} errors in other words,"
            f" {judge.signs_of_zero} replies with another sign of zero"
        )
