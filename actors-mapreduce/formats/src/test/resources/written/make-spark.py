#!/usr/bin/env python3
"""Writes Spark's files of this folder. It needs pyspark 4.1."""
import glob
import os
import shutil
import tempfile

from pyspark.ml.linalg import Vectors
from pyspark.sql import SparkSession

here = os.path.dirname(os.path.abspath(__file__))
spark = SparkSession.builder.master("local[1]").config("spark.ui.enabled", "false").getOrCreate()
spark.conf.set("spark.sql.session.timeZone", "America/Los_Angeles")


def save(name, rows):
    kind = "org.apache.spark.sql.avro.AvroFileFormat" if name.endswith(".avro") else "parquet"
    with tempfile.TemporaryDirectory() as folder:
        rows.coalesce(1).write.format(kind).save(folder + "/table")
        shutil.copy(glob.glob(folder + "/table/part-*")[0], os.path.join(here, name))


def calendar(dates, int96):
    spark.conf.set("spark.sql.parquet.datetimeRebaseModeInWrite", dates)
    spark.conf.set("spark.sql.avro.datetimeRebaseModeInWrite", dates)
    spark.conf.set("spark.sql.parquet.int96RebaseModeInWrite", int96)


old = spark.sql("""
    select date(t) day, timestamp(t || 'Z') at, cast(t as timestamp_ntz) local, array(date(t)) days
    from values ('0001-01-01 12:00:00'), ('1582-10-04 12:00:00'), ('1850-06-01 12:00:00'),
        ('2026-12-01 12:00:00') as times(t)""")
calendar("LEGACY", "LEGACY")
save("spark-legacy.parquet", old)
save("spark-legacy.avro", old)
calendar("LEGACY", "CORRECTED")
save("spark-legacy-dates.parquet", old)
calendar("CORRECTED", "LEGACY")
save("spark-legacy-int96.parquet", old)
calendar("CORRECTED", "CORRECTED")
save("spark-gregorian.avro", old)
calendar("LEGACY", "CORRECTED")
spark.conf.set("spark.sql.parquet.outputTimestampType", "TIMESTAMP_MICROS")
save("spark-legacy-micros.parquet", old)
calendar("CORRECTED", "CORRECTED")

intervals = """interval '1-2' year to month months, interval '-1 00:00:01.5' day to second span,
    map('a', array(named_struct('b', interval '3' hour))) nested"""
save("spark.avro", spark.sql("select " + intervals))
spark.conf.set("spark.sql.preserveCharVarcharTypeInfo", "true")
spark.conf.set("spark.sql.variant.writeShredding.enabled", "false")
spark.conf.set("spark.sql.parquet.variant.annotateLogicalType.enabled", "false")
vectors = spark.createDataFrame([(Vectors.dense([1.5, 2.0]),)], ["vector"])
vectors.createTempView("vectors")
save("spark.parquet", spark.sql(f"""
    select {intervals}, parse_json('[1]') variant, cast('ab' as char(3)) padded, vector from vectors"""))
