#!/usr/bin/env python3
"""Writes the files of this folder but Spark's. It needs pyarrow, pandas, fastparquet, polars and duckdb."""
import base64
import datetime
import decimal
import json
import os
import uuid

import duckdb
import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq

os.chdir(os.path.dirname(os.path.abspath(__file__)))
morning = datetime.datetime(2026, 12, 1, 8, 30)
millis = pa.duration("ms")


def noted(name, columns, **notes):
    """Stores the columns with other metadata than pyarrow's, as other writers do."""
    table = pa.table(columns)
    with pq.ParquetWriter(name, table.schema, store_schema=False, write_statistics=False,
                          use_deprecated_int96_timestamps=True) as out:
        out.write_table(table)
        out.add_key_value_metadata(notes)


def arrow_note(**types):
    return {"ARROW:schema": base64.b64encode(pa.schema(types).serialize())}


class Money(pa.ExtensionType):
    def __init__(self):
        super().__init__(pa.int64(), "example.cents")

    def __arrow_ext_serialize__(self):
        return b""

    @classmethod
    def __arrow_ext_deserialize__(cls, storage, serialized):
        return cls()


cube = np.arange(12).reshape(2, 2, 3)
pq.write_table(pa.table({
    "seconds": pa.array([90, None], pa.duration("s")),
    "nanos": pa.array([-1500, 0], pa.duration("ns")),
    "coded": pa.array([1, 1], millis).dictionary_encode(),
    "nested": pa.array([[("a", [{"n": 1, "d": 2}])], None],
                       pa.map_(pa.string(), pa.large_list(pa.struct({"n": pa.int64(), "d": millis})))),
    "local": pa.array([morning, None], pa.timestamp("s")),
    "zoned": pa.array([morning, None], pa.timestamp("s", "Europe/Berlin")),
    "date64": pa.array([morning.date(), None], pa.date64()),
    "uuid": pa.array([uuid.UUID(int=5).bytes, None], pa.uuid()),
    "json": pa.array(['{ "a": 1.50 }', '"2026-12-01"'], pa.json_()),
    "bool8": pa.ExtensionArray.from_storage(pa.bool8(), pa.array([2, 0], pa.int8())),
    "tensor": pa.FixedShapeTensorArray.from_numpy_ndarray(cube),
    "permuted": pa.FixedShapeTensorArray.from_numpy_ndarray(cube.transpose(0, 2, 1)),
    "money": pa.ExtensionArray.from_storage(Money(), pa.array([1, 2])),
}), "arrow.parquet", use_deprecated_int96_timestamps=True, write_statistics=False)
noted("arrow-bare.parquet",
      {"at": [1796113800], "day": [1796083200000], "time": pa.array([30600], pa.int32())},
      **arrow_note(at=pa.timestamp("s", "UTC"), day=pa.date64(), time=pa.time32("s")))
noted("arrow-damaged.parquet", {"n": [1]}, **{"ARROW:schema": "AAAA"})
pq.write_table(pa.table({"wide": pa.array([decimal.Decimal("9" * 45 + ".5")], pa.decimal256(50, 1))}),
               "arrow-wide.parquet")
pq.write_table(pa.table({"text": [f"row {n} " * 20 for n in range(500)]}), "brotli.parquet",
               compression="brotli", data_page_size=8000, write_batch_size=50, use_dictionary=False,
               write_statistics=False)

# The second day is 0001-01-01 in the Julian calendar.
old = {"day": pa.array([0, -719164], pa.date32()),
       "at": pa.array([morning, datetime.datetime(1850, 1, 1)], pa.timestamp("us", "UTC"))}
noted("spark-2.4.parquet", old, **{"org.apache.spark.version": "2.4.8"})
noted("spark-3.0.parquet", old, **{"org.apache.spark.version": "3.0.3"})
noted("spark-3.1.parquet", old, **{"org.apache.spark.version": "3.1.3"})
noted("spark-offset.parquet", {"at": pa.array([datetime.datetime(1582, 10, 14, 20)], pa.timestamp("us", "UTC"))},
      **{"org.apache.spark.legacyINT96": "", "org.apache.spark.timeZone": "+05:30"})

spans = pd.to_timedelta(["90s", "-2D", None]).as_unit("us")
pd.DataFrame({
    "span": spans,
    "kind": pd.Categorical(["b", "a", None], ["b", "a"], ordered=True),
    "range": pd.interval_range(0, 3, closed="left"),
    **{name: pd.period_range("1969-12-31", periods=3, freq=unit)
       for name, unit in dict(day="D", month="M", quarter="Q", year="Y", week="W").items()},
}, index=pd.MultiIndex.from_tuples([("a", 1), ("a", 2), ("b", 1)], names=["key", None])
).to_parquet("pandas.parquet", write_statistics=False)

three = pd.DataFrame({"n": [7, 8, 9]})
three.to_parquet("index-default.parquet")
three.set_axis(pd.RangeIndex(10, 5, -2)).to_parquet("index-unnamed.parquet")
three.rename_axis("n").to_parquet("index-as-column.parquet")
pq.write_table(pa.Table.from_pandas(three.rename_axis("id")).slice(1), "index-stale.parquet")
pq.write_table(pa.Table.from_pandas(three).slice(1), "index-default-stale.parquet")
pd.DataFrame({"n": range(10)}, index=pd.RangeIndex(100, 150, 5, name="id")).to_parquet(
    "index-groups.parquet", row_group_size=3)

places = pa.Table.from_pandas(pd.DataFrame({
    "at": pd.to_datetime([morning, None]).as_unit("us").tz_localize("Europe/Berlin"),
    "kind": pd.Categorical(["b", "a"]),
    "place": [bytes([1, 1]) + bytes(19), None],
}, index=pd.Index([4, 2], name="id")), preserve_index=True)
geo = {"version": "1.1.0", "primary_column": "place",
       "columns": {"place": {"encoding": "WKB", "geometry_types": ["Point"], "bbox": [0, 0, 0, 0]}}}
pq.write_table(places.replace_schema_metadata({**places.schema.metadata, "geo": json.dumps(geo)}), "noted.parquet")

times = pd.to_datetime([morning, None, None])
pd.DataFrame({"span": spans, "at": times.as_unit("us"), "seconds": times.as_unit("s")}).rename_axis(
    "id").to_parquet("fastparquet.parquet", engine="fastparquet", has_nulls=False)
pd.DataFrame({"at": times.as_unit("ns"), "micros": times.as_unit("us")}).to_parquet(
    "fastparquet-int96.parquet", engine="fastparquet", times="int96", has_nulls=False)

pl.DataFrame({
    "spans": pl.Series([[datetime.timedelta(days=1)]], dtype=pl.Array(pl.Duration("ms"), 1)),
    "size": pl.Series(["a"], dtype=pl.Enum(["b", "a"])),
    "signed": pl.Series([-5], dtype=pl.Int128),
    "unsigned": pl.Series([2**127 + 5], dtype=pl.UInt128),
}).write_parquet("polars.parquet")

duckdb.sql("""copy (select interval '14 months 2 days 3.5 seconds' span, '{ "a": 1.50 }'::json as json,
    {'a': 1}::variant variant, 'infinity'::timestamp_ns never, '-infinity'::date as always,
    '24:00:00'::time midnight) to 'duckdb.parquet'""")
