"""Counts and adds the values of each key."""
import itertools
import sys

pairs = (line.split("\t") for line in sys.stdin)
for key, group in itertools.groupby(pairs, lambda pair: pair[0]):
    count = total = 0
    for _, units in group:
        count += 1
        total += int(units)
    sys.stdout.write(f'{{"{sys.argv[1]}": {key}, "n": {count}, "units": {total}}}\n')
