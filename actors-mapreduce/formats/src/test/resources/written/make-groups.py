#!/usr/bin/env python3
"""Writes arrow-groups.parquet: six row groups of three rows, with values that rise. It needs pyarrow."""
import datetime
import decimal
import os

import pyarrow as pa
import pyarrow.parquet as pq

os.chdir(os.path.dirname(os.path.abspath(__file__)))
ROWS = range(18)
NAN = float("nan")
# Berlin puts its clocks back in the third group.
night = [datetime.datetime(2026, 10, 24, 22, 40) + datetime.timedelta(minutes=20 * i) for i in ROWS]
words = ["", "1", "10", "9", "A", "Z", "a", "ab", "b", "z", "\xe9", "\u20ac", "\ud7ff", "\ue000", "\uffff",
         "\U0001f600", "\U0001f601", "\U0010ffff"]
fractions = [-float("inf"), -2.5, NAN, -1.0, -0.5, -0.0, 0.0, 0.1, NAN, NAN, NAN, NAN, 1.0, 2.0, None,
             3.0, 1e30, float("inf")]

pq.write_table(pa.table({
    "Small Number": pa.array([i - 7 for i in ROWS], pa.int8()),
    "long": [(i - 7) * 2**29 for i in ROWS],
    "unsigned": pa.array([2**31 - 7 + i for i in ROWS], pa.uint32()),
    "wide": pa.array([2**63 - 7 + i for i in ROWS], pa.uint64()),
    "gaps": [None if i < 4 or i % 5 == 0 else i for i in ROWS],
    "money": pa.array([decimal.Decimal(i - 7) * decimal.Decimal("0.75") for i in ROWS], pa.decimal128(12, 2)),
    "double": fractions,
    "float": pa.array(fractions, pa.float32()),
    "word": words,
    "truth": [i > 7 for i in ROWS],
    "day": [datetime.date(2026, 12, 1 + i) for i in ROWS],
    "clock": [datetime.time(i) for i in ROWS],
    "local": pa.array(night, pa.timestamp("ms")),
    "instant": pa.array(night, pa.timestamp("ns", "UTC")),
    "span": pa.array([5 * i for i in ROWS], pa.duration("s")),
    "list": [[i] for i in ROWS],
}), "arrow-groups.parquet", row_group_size=3)
