"""Makes the same seeded calls on Troupe and on SeaweedFS, and compares the answers."""
import base64
import hashlib
import os
import random
from collections import Counter

from botocore.exceptions import ClientError

from clients import NAMES
from nodes import BASE_PORT, HERE, HOST, MIB, NO_RETRIES, Endpoint, eventually, same, server

STEPS = 1500
BUCKET = {"Bucket": "both"}
KEYS = [*NAMES, "a/y/z", "a-b", "a0"]
# SeaweedFS removes an empty folder only after a while, so these keep each folder filled.
KEPT = ["a/y/kept", "k=v/kept"]
FIELDS = ["ETag", "ContentLength", "ContentRange", "ContentType", "CacheControl", "Metadata"]
OTHER_ETAG = '"' + "0" * 32 + '"'


def fields(answer):
    body = {"Body": hashlib.md5(answer["Body"].read()).hexdigest()} if "Body" in answer else {}
    return {name: answer.get(name) for name in FIELDS} | body


def ask(call, s3):
    """Returns the error's code or "ok", and the fields to compare."""
    try:
        return "ok", call(s3)
    except ClientError as refusal:
        return refusal.response["Error"]["Code"], {}


class Step:
    """Draws a call on one key. Each kind returns its name in differences.txt, and the call."""

    def __init__(self, rng, troupe):
        self.rng, self.troupe = rng, troupe
        self.at = BUCKET | {"Key": rng.choice(KEYS)}
        self.old = ask(self.read, troupe)[1]
        self.state = "no object" if not self.old else "an object" if self.old["ContentLength"] else "an empty object"
        self.headers = {"ContentType": rng.choice(["text/plain", "image/png"]),
                        **rng.choice([{}, {"Metadata": {"n": str(rng.random())}, "CacheControl": "no-cache"}])}

    def read(self, s3):
        return fields(s3.get_object(**self.at))

    def option(self, others):
        options = {"If-Match": {"IfMatch": self.old.get("ETag", OTHER_ETAG)},
                   "a wrong If-Match": {"IfMatch": OTHER_ETAG}, **others}
        name, option = self.rng.choice(list(options.items()))
        return self.rng.choice([(self.state, {}), (f"{self.state} with {name}", option)])

    def put(self):
        body = self.rng.randbytes(self.rng.choice([0, 1, 100, 70_000, MIB + 1]))
        name, option = self.option({"If-None-Match": {"IfNoneMatch": "*"},
                                    "a wrong MD5": {"ContentMD5": base64.b64encode(bytes(16)).decode()},
                                    "a wrong CRC32": {"ChecksumCRC32": "AAAAAQ=="}})
        return f"put over {name}", lambda s3: fields(s3.put_object(**self.at, **self.headers, **option, Body=body))

    def get(self):
        verb = self.rng.choice(["get", "head"])
        name, option = self.option({"If-None-Match": {"IfNoneMatch": self.old.get("ETag", OTHER_ETAG)},
                                    "another If-None-Match": {"IfNoneMatch": OTHER_ETAG}})
        return f"{verb} {name}", lambda s3: fields(getattr(s3, verb + "_object")(**self.at, **option))

    def range(self):
        size = self.old.get("ContentLength", 0)
        first = self.rng.randrange(size or 1)
        name, span = self.rng.choice([("a range", f"{first}-{first + 50}"), ("the rest", f"{first}-"),
                                      ("a suffix", "-50"), ("beyond the end", f"{size}-")])
        return f"get {name} of {self.state}", lambda s3: fields(s3.get_object(**self.at, Range="bytes=" + span))

    def copy(self):
        source = self.at
        self.at = BUCKET | {"Key": self.rng.choice(KEYS)}
        option = self.rng.choice([{}, {"MetadataDirective": "REPLACE", **self.headers}])
        how = " with new metadata" if option else " to itself" if source == self.at else ""
        name = f"copy {'an' if self.old else 'no'} object{how}"

        def call(s3):
            etag = s3.copy_object(**self.at, **option, CopySource=source)["CopyObjectResult"]["ETag"]
            if option and s3 is self.troupe:
                asked, got = {"Metadata": {}, "CacheControl": None} | self.headers, self.read(s3)
                same({field: got[field] for field in asked}, asked)
            return {"ETag": etag.strip('"')}

        return name, call

    def delete(self):
        name, option = self.option({})
        return f"delete {name}", lambda s3: fields(s3.delete_object(**self.at, **option))

    def delete_many(self):
        keys = {"Objects": [{"Key": self.at["Key"]}, {"Key": "none"}]}
        return "delete many", lambda s3: {
            "Deleted": sorted(entry["Key"] for entry in s3.delete_objects(**BUCKET, Delete=keys)["Deleted"])}

    def listing(self):
        version = self.rng.choice(["list_objects", "list_objects_v2"])
        prefix, delimiter = self.rng.choice(["", "a", "a/", "a/y", "k=v/", "none"]), self.rng.choice(["", "/"])
        paging = {"PageSize": self.rng.choice([1, 3, 1000]), "MaxItems": 100}

        def call(s3):
            ours = s3 is self.troupe
            found = s3.get_paginator(version).paginate(
                **BUCKET, Prefix=prefix, Delimiter=delimiter, PaginationConfig=paging if ours else {}
            ).build_full_result()
            objects = [(entry["Key"], entry["Size"], entry["ETag"]) for entry in found.get("Contents", [])]
            return {"Contents": objects if ours else sorted(objects), "CommonPrefixes": found.get("CommonPrefixes")}

        return "list " + ("a folder" if delimiter else "a tree"), call

    def multipart(self):
        name, sizes = self.rng.choice([
            ("one part", [100]), ("even parts", [5 * MIB, 7]), ("uneven parts", [5 * MIB, 5 * MIB + 1]),
            ("short parts", [9, 9]), ("a wrong part", [9]), ("an aborted upload", [9])])
        bodies = [self.rng.randbytes(size) for size in sizes]

        def call(s3):
            upload = self.at | {"UploadId": s3.create_multipart_upload(**self.at, **self.headers)["UploadId"]}
            for number, body in enumerate(bodies, 1):
                s3.upload_part(**upload, PartNumber=number, Body=body)
            parts = [{"PartNumber": part["PartNumber"], "ETag": OTHER_ETAG if name == "a wrong part" else part["ETag"]}
                     for part in s3.list_parts(**upload)["Parts"]]
            if name == "an aborted upload":
                s3.abort_multipart_upload(**upload)
            return fields(s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})) | {"Parts": parts}

        return "complete " + name, call


WRITES = {Step.put: 8, Step.copy: 2, Step.delete: 2, Step.delete_many: 1, Step.multipart: 1}
KINDS = WRITES | {Step.get: 4, Step.range: 4, Step.listing: 4}


def differences(call, both):
    """Maps each difference to its values. Its name tells which side lacks a field."""
    (our_code, ours), (their_code, theirs) = (ask(call, s3) for s3 in both)
    if our_code != their_code:
        return {f"{our_code}, there {their_code}": ""}
    return {name + (" only there" if not value else " only here" if not theirs[name] else " differs"):
            f"{value}, there {theirs[name]}" for name, value in ours.items() if value != theirs[name]}


def compare(both, seed):
    known = (HERE / "differences.txt").read_text().splitlines()
    rng, seen, alike = random.Random(seed), Counter(), 0
    for number in range(STEPS):
        step = Step(rng, both[0])
        [kind] = rng.choices(list(KINDS), KINDS.values())
        name, call = kind(step)
        found = differences(call, both)
        if kind in WRITES:
            found = found or {"then " + what: values for what, values in differences(step.read, both).items()}
            if found:  # so that it causes no further ones
                for s3 in both:
                    s3.delete_object(**step.at)
        alike += not found
        for what, values in found.items():
            line = f"{name} => {what}"
            if line not in known and line not in seen:
                print(f"  {line}    (step {number}, {step.at['Key']}) {values:.700}")
            seen[line] += 1
    unknown = seen.keys() - known
    assert not unknown, f"seed {seed}: {len(unknown)} differences are not in differences.txt"
    return f"seed {seed}: {alike} of {STEPS} steps end alike, and the others differ in {len(seen)} listed ways"


def beside_seaweedfs(node):
    peer = Endpoint(BASE_PORT + 80, "trial", "trial-secret")
    ports = [f"-{part}.{port}" for part in ["s3", "master", "filer", "volume"] for port in ["port", "port.grpc"]]
    os.mkdir("weed")
    with server("weed.log", "weed", "server", "-filer", "-s3", "-dir=weed", f"-ip={HOST}", f"-ip.bind={HOST}",
                "-master.telemetry=false", "-master.peers=none", "-volume.max=32", "-s3.port.iceberg=0",
                "-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock",
                *(f"{option}={port}" for port, option in enumerate(ports, peer.port)), **peer.env()):
        both = [node.boto(NO_RETRIES), peer.boto(NO_RETRIES)]
        eventually(both[1].list_buckets)
        for s3 in both:
            s3.create_bucket(**BUCKET)
            for key in KEPT:
                s3.put_object(**BUCKET, Key=key, Body=b"kept")
        return compare(both, int(os.environ.get("SEED", 1)))
