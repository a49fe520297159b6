"""Uses each client as its manual does. It gets only the endpoint, the keys and the authority."""
import io
import os
import shutil
import ssl
import sys
from dataclasses import replace
from pathlib import Path
from urllib.request import urlopen

import duckdb
from botocore import UNSIGNED
from botocore.config import Config

from nodes import HERE, HOST, MIB, outcome, run, same

NAMES = ["a b", "a+b", "a%20b", "a&b<c>?d#e", "a.b", "a/x", "k=v/é世", "\uff5e", "\U0001f600", "it's (1);*~"]


def tree(name):
    for path, size in [*zip(NAMES, range(0, 10**6, 7001)), ("large", 20 * MIB + 1)]:
        file = Path(name, path)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(os.urandom(size))
    return name


def rclone(node, *words):
    remote = {"TYPE": "s3", "PROVIDER": "Other", "ENDPOINT": node.url, "ACCESS_KEY_ID": node.key,
              "SECRET_ACCESS_KEY": node.secret}
    return run("rclone", *words, **node.env(), **{f"RCLONE_CONFIG_TROUPE_{k}": v for k, v in remote.items()})


def duck(node):
    config = {"autoinstall_known_extensions": False, "allow_persistent_secrets": False}
    packaged = Path(sys.prefix, "duckdb/extensions")
    if packaged.is_dir():  # conda-forge builds httpfs itself, so it lacks DuckDB's signature
        config |= {"extension_directory": str(packaged), "allow_unsigned_extensions": True}
    db = duckdb.connect(config=config)
    db.sql("LOAD httpfs")
    if node.ca:
        db.sql(f"SET ca_cert_file = '{node.ca}'")
    db.sql(f"""CREATE SECRET (TYPE s3, ENDPOINT '{HOST}:{node.port}', URL_STYLE 'path', USE_SSL {bool(node.ca)},
      KEY_ID '{node.key}', SECRET '{node.secret}')""")
    return db


def with_boto3(node):
    s3 = node.boto()
    s3.create_bucket(Bucket="boto")
    trust = ssl.create_default_context(cafile=node.ca)
    for name in NAMES:
        at = {"Bucket": "boto", "Key": name}
        s3.put_object(**at, Body=name.encode(), Metadata={"by": "ann"}, ContentType="text/plain")
        got = s3.get_object(**at)
        same((got["Body"].read().decode(), got["Metadata"], got["ContentType"]), (name, {"by": "ann"}, "text/plain"))
        same(urlopen(s3.generate_presigned_url("get_object", at), context=trust).read().decode(), name)
    for size in 0, MIB, 20 * MIB + 1:
        data, back = os.urandom(size), io.BytesIO()
        s3.upload_fileobj(io.BytesIO(data), "boto", "file")
        s3.copy({"Bucket": "boto", "Key": "file"}, "boto", "copy")
        s3.download_fileobj("boto", "copy", back)
        same(back.getvalue(), data)
        same(s3.get_object(Bucket="boto", Key="file")["Body"].read(), data)
    keys = sorted([*NAMES, "file", "copy"])
    for listing in "list_objects", "list_objects_v2":
        pages = s3.get_paginator(listing).paginate(Bucket="boto", PaginationConfig={"PageSize": 3})
        same(list(pages.search("Contents[].Key")), keys)
    s3.delete_objects(Bucket="boto", Delete={"Objects": [{"Key": key} for key in keys]})
    s3.delete_bucket(Bucket="boto")
    return "puts, presigned URLs, uploads, copies and downloads in parts, both listings, bulk deletion"


def with_javascript(node):
    return run("node", HERE / "clients.js", *NAMES, **node.env()).strip()


def with_rclone(node):
    files = tree("rclone")
    rclone(node, "sync", files, "troupe:rclone/first")
    rclone(node, "check", files, "troupe:rclone/first")
    shutil.rmtree(Path(files, "a"))
    os.utime(Path(files, "a.b"), (1e9, 1e9))
    Path(files, "in parts").write_bytes(os.urandom(MIB + 1) * 201)  # rclone sends up to 200 MiB whole
    rclone(node, "sync", files, "troupe:rclone/first")
    rclone(node, "move", "troupe:rclone/first", "troupe:rclone/second")
    same(rclone(node, "lsf", "troupe:rclone"), "second/\n")
    rclone(node, "copy", "troupe:rclone/second", "fetched")
    run("diff", "-r", files, "fetched")
    same(os.path.getmtime("fetched/a.b"), 1e9)
    rclone(node, "purge", "troupe:rclone")
    same(outcome(node.boto().head_bucket, Bucket="rclone"), "404")
    return "sync, check, 201 MiB in parts, move, copy with times, purge"


def with_restic(node):
    def restic(*words):
        run("restic", "-r", f"s3:{node.url}/restic", *words, **node.env(),
            RESTIC_PASSWORD="trial", RESTIC_CACHE_DIR=os.path.abspath("cache"))

    restic("init")
    for _ in range(2):
        restic("backup", tree("restic"))
    restic("forget", "--keep-last", 1, "--prune")
    restic("check", "--read-data")
    restic("restore", "latest", "--target", "restored")
    run("diff", "-r", "restic", "restored/restic")
    return "init, two backups, prune, check, restore"


def with_duckdb(node):
    node.boto().create_bucket(Bucket="duckdb")
    db = duck(node)
    db.sql("CREATE TABLE t AS SELECT range id, md5(id::text) AS name, 'day ' || id % 3 AS day FROM range(200000)")
    sums = "SELECT count(*), sum(hash(id, name, day)) FROM "
    for target, options, files in [("t.parquet", "", ""), ("t.csv", "", ""),
                                   ("days", "(FORMAT parquet, PARTITION_BY day)", "/*/*.parquet")]:
        db.sql(f"COPY t TO 's3://duckdb/{target}' {options}")
        same(db.sql(f"{sums} 's3://duckdb/{target}{files}'").fetchall(), db.sql(sums + "t").fetchall())
    return "writes and reads Parquet, CSV and partitions"


def strangers(node):
    same(outcome(replace(node, secret="wrong").boto().list_buckets), "SignatureDoesNotMatch")
    same(outcome(replace(node, key="unknown").boto().list_buckets), "InvalidAccessKeyId")
    same(outcome(node.boto(Config(signature_version=UNSIGNED)).list_buckets), "AccessDenied")
    same(outcome(node.boto().create_bucket, Bucket="others"), "AccessDenied")
    return "a wrong secret, an unknown key, no key and another's bucket are refused"


ALL = [with_boto3, with_javascript, with_rclone, with_restic, with_duckdb]
