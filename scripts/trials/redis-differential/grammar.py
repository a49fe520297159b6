"""The templates of commands.txt, and the commands that are drawn from them."""
from pathlib import Path

CLOSERS = {"[": "]", "(": ")", "{": "}", "{{": "}}"}


def parse(tokens, closer=None):
    """The alternatives up to the closer: lists of words and of (opener, alternatives)."""
    alternatives = [[]]
    for token in tokens:
        if token == closer:
            break
        if token == "|":
            alternatives.append([])
        elif token in CLOSERS:
            alternatives[-1].append((token, parse(tokens, CLOSERS[token])))
        else:
            alternatives[-1].append(token)
    return alternatives


def read():
    lines = Path(__file__).with_name("commands.txt").read_text().splitlines()
    rows = [line.split() for line in lines if line and not line.startswith("#")]
    return [parse(iter(row[1:])) for row in rows], [float(row[0]) for row in rows]


TEMPLATES, WEIGHTS = read()


def draw(random, values):
    """One command, as a list of words."""

    def times(opener):
        least, most = {"[": (0, 1), "(": (1, 1), "{": (1, 3), "{{": (1, 300)}[opener]
        return random.randint(least, most)

    def expand(alternatives):
        for item in random.choice(alternatives):
            if isinstance(item, tuple):
                for _ in range(times(item[0])):
                    yield from expand(item[1])
            elif item.startswith("<"):
                yield from values.draw(item[1:-1])
            else:
                yield item

    return list(expand(random.choices(TEMPLATES, WEIGHTS)[0]))
