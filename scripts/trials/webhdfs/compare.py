"""Compares the outcomes on HDFS and on GFS with the list of known differences."""
import sys


def read(path):
    with open(path, encoding="utf-8") as lines:
        return dict(line.rstrip("\n").split(" => ", 1) for line in lines if line.strip() and line[0] != "#")


hdfs, gfs, known = map(read, sys.argv[1:])
calls = {**hdfs, **gfs, **known}
wrong = [
    call
    for call in calls
    if gfs.get(call) != known.get(call, hdfs.get(call)) or (call in known and known[call] == hdfs.get(call))
]
for call in wrong:
    print(f"{call}\n  HDFS: {hdfs.get(call)}\n  GFS:  {gfs.get(call)}")
    if call in known:
        print(f"  listed: {known[call]}")
equal = sum(hdfs.get(call) == gfs.get(call) for call in calls)
print(f"{equal} of {len(calls)} calls end alike; {len(wrong)} are not as differences.txt says")
sys.exit(1 if wrong else 0)
