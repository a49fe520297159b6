"""Races, freezes and kills on three nodes. The clients repeat nothing, so each answer counts."""
import os
import signal
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from threading import Barrier
from urllib.parse import urlencode

from botocore.exceptions import BotoCoreError

from nodes import MIB, NO_RETRIES, TROUPE, eventually, master, outcome, run, same


def put(s3, at, body):
    return partial(s3.put_object, **at, Body=body)


def copy(s3, at, body):
    source = at | {"Key": "sources/" + body.decode()}
    s3.put_object(**source, Body=body)
    return partial(s3.copy_object, **at, CopySource=source)


def complete(s3, at, body):
    upload = at | {"UploadId": s3.create_multipart_upload(**at)["UploadId"]}
    part = {"PartNumber": 1, "ETag": s3.upload_part(**upload, PartNumber=1, Body=body)["ETag"]}
    return partial(s3.complete_multipart_upload, **upload, MultipartUpload={"Parts": [part]})


def race(clients, at, ways, **condition):
    """Writes in each way at each node at once. Returns the winner, and the ETag that all nodes give."""
    writers = [(index, way, os.urandom(8).hex().encode()) for index in range(len(clients)) for way in ways]
    start = Barrier(len(writers), timeout=120)

    def write(index, way, body):
        call = way(clients[index], at, body)
        start.wait()
        return outcome(call, **condition)

    with ThreadPoolExecutor(len(writers)) as pool:
        answers = list(pool.map(write, *zip(*writers)))
    same(Counter(answers), {"ok": 1, "PreconditionFailed": len(writers) - 1})
    index, way, body = writers[answers.index("ok")]
    reads = [s3.get_object(**at) for s3 in clients]
    same({(read["Body"].read(), read["ETag"]) for read in reads}, {(body, reads[0]["ETag"])})
    return f"n{index + 1}", reads[0]["ETag"]


def races(nodes):
    clients = [node.boto(NO_RETRIES) for node in nodes]
    clients[0].create_bucket(Bucket="races")
    wins = Counter()
    for number, ways in enumerate([[put] * 3, [copy] * 3, [complete] * 3, [put, copy, complete]] * 5):
        at = {"Bucket": "races", "Key": f"{number}/lock"}
        first, etag = race(clients, at, ways, IfNoneMatch="*")
        second, _ = race(clients, at, ways, IfMatch=etag)
        wins.update([first, second])
    return f"{wins.total()} races of 9 puts, copies or completions have one winner each: {dict(wins)}"


def frozen_master(nodes):
    others = [node.boto(NO_RETRIES) for node in nodes]
    index, pid = master()
    frozen = others.pop(index)
    frozen.create_bucket(Bucket="frozen")
    new, old = ({"Bucket": "frozen", "Key": key} for key in ["new", "old"])
    cases = [(new, {"IfNoneMatch": "*"}), (old, {"IfMatch": frozen.put_object(**old, Body=b"old")["ETag"]})]

    def late_write(at, condition):
        try:
            return outcome(put(frozen, at, b"late"), **condition)
        except BotoCoreError:
            return "no answer"

    with ThreadPoolExecutor() as pool:
        os.kill(pid, signal.SIGSTOP)
        try:
            late = pool.map(late_write, *zip(*cases))
            etags = [race(others, at, [put] * 3, **condition)[1] for at, condition in cases]
        finally:
            os.kill(pid, signal.SIGCONT)
        late = list(late)
    assert "ok" not in late, late
    eventually(lambda: run(TROUPE, "status"))
    for s3 in frozen, *others:
        same([s3.head_object(**at)["ETag"] for at, _ in cases], etags)
    return f"2 races have one winner each while n{index + 1} is frozen; its own writers then get {late}"


def killed_node(nodes):
    others = [node.boto(NO_RETRIES) for node in nodes]
    index, pid = master()
    first = others.pop(index)
    first.create_bucket(Bucket="kill")
    at = {"Bucket": "kill", "Key": "large"}
    upload = at | {"UploadId": first.create_multipart_upload(**at)["UploadId"]}
    bodies = [os.urandom(size) for size in [16 * MIB] * 3 + [1000]]

    def send(s3, number):
        return {"PartNumber": number, "ETag": s3.upload_part(**upload, PartNumber=number, Body=bodies[number - 1])["ETag"]}

    parts = [send(first, 1), send(first, 2)]
    query = urlencode({"uploadId": upload["UploadId"], "partNumber": 3})
    with nodes[index].begin("PUT", "/kill/large?" + query, len(bodies[2])) as cut:
        cut.sendall(bodies[2][:-MIB])
        os.kill(pid, signal.SIGKILL)
    same([part["ETag"] for part in others[0].list_parts(**upload)["Parts"]], [part["ETag"] for part in parts])
    same(outcome(others[0].get_object, **at), "NoSuchKey")
    parts += [send(others[0], 3), send(others[1], 4)]
    for s3 in others:
        s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
        same(s3.get_object(**at)["Body"].read(), b"".join(bodies))
    same(others[0].list_multipart_uploads(Bucket="kill").get("Uploads"), None)
    return f"n{index + 1} dies with the master in part 3 of 4; both others complete and read {sum(map(len, bodies))} bytes"
