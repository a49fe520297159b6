"""Runs jobs on uploaded objects, and reads their results through S3."""
import random
from collections import Counter
from pathlib import Path

from clients import duck, rclone
from nodes import HERE, TROUPE, run, same


def word_count(node):
    rng = random.Random(1)
    vocabulary = ["".join(rng.choices("abcdefgh", k=9)) for _ in range(1000)]
    words = rng.choices(vocabulary, k=1_000_000)  # two parts, whose border cuts a word
    Path("book.txt").write_text("\n".join(words))
    s3 = node.boto()
    s3.create_bucket(Bucket="books")
    s3.upload_file("book.txt", "books", "in/book.txt")
    run(TROUPE, "mr", "wordcount", "/books/in", "/books/counts")
    rclone(node, "copy", "troupe:books/counts", "counts")
    lines = [line for part in Path("counts").glob("part-*") for line in part.read_text().splitlines()]
    same(sorted(lines), sorted(f"{word}\t{count}" for word, count in Counter(words).items()))
    return f"boto3 uploads {len(words)} words, and rclone fetches their {len(lines)} counts"


def join(node):
    s3, db = node.boto(), duck(node)
    s3.create_bucket(Bucket="shop")
    db.sql("""CREATE TABLE orders AS SELECT range id, id % 1100 customer, id * 0.01 total,
      DATE '2026-12-01' + (id % 3)::int AS day FROM range(100000)""")
    db.sql("CREATE TABLE customers AS SELECT range id, 'Änn ' || id AS name FROM range(1000)")
    db.sql("COPY orders TO 's3://shop/orders' (FORMAT parquet, PARTITION_BY day)")
    db.sql("COPY customers TO 'customers.parquet'")
    s3.upload_file("customers.parquet", "shop", "customers.parquet")
    run(TROUPE, "mr", "run", HERE / "Named.java", "/shop/orders", "/shop/customers.parquet", "/shop/named")
    got, answer = (db.sql(f"SELECT o.id, name, total, day FROM {table} ORDER BY 1").fetchall()
                   for table in ["'s3://shop/named/*/*.parquet' o", "orders o JOIN customers c ON customer = c.id"])
    same(got, answer)
    return f"the job's Parquet has the {len(answer)} rows of DuckDB's own join"
