"""Prints the column that the argument names and the units, for each line of JSON."""
import json
import sys

column = sys.argv[1]
for line in sys.stdin:
    row = json.loads(line)
    sys.stdout.write(f"{json.dumps(row[column])}\t{row['units'] or 0}\n")
