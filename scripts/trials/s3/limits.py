"""Takes one node to the limits of its memory and its disk."""
import hashlib
import io
import os
import re
import time
import zlib
from contextlib import ExitStack, suppress
from http.client import HTTPResponse
from pathlib import Path

from nodes import CAP, MIB, STALL_SECONDS, master, outcome, run, same


def memory(pid, when):
    """Prints and returns the resident memory and the heap after a collection, in MiB."""
    resident = int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) // 1024
    heap = int(run("jcmd", pid, "GC.class_histogram").split()[-1]) // MIB
    print(f"  {when}: {resident} MiB resident, {heap} MiB of live heap")
    return resident, heap


def large_upload(node):
    s3, (_, pid) = node.boto(), master()
    s3.create_bucket(Bucket="large")
    pieces, noise = 5000, os.urandom(10**6 - 8)
    md5, sent, read = hashlib.md5(), 0, 0
    samples = [memory(pid, "before")]
    with node.begin("PUT", "/large/object", pieces * 10**6) as connection:
        for number in range(pieces):
            piece = number.to_bytes(8, "big") + noise
            md5.update(piece)
            sent = zlib.crc32(piece, sent)
            connection.sendall(piece)
            if number and number % 1000 == 0:
                samples.append(memory(pid, f"at {number // 1000} GB"))
        answer = HTTPResponse(connection)
        answer.begin()
        same((answer.status, answer.getheader("ETag")), (200, f'"{md5.hexdigest()}"'))
    samples.append(memory(pid, "after the upload"))
    for piece in s3.get_object(Bucket="large", Key="object")["Body"].iter_chunks(MIB):
        read = zlib.crc32(piece, read)
    same(read, sent)
    samples.append(memory(pid, "after the download"))
    resident, heap = zip(*samples)
    assert max(heap) < heap[0] + 64, "the heap grows"
    # The last sample has the garbage of the whole download.
    assert max(resident[:-1]) < resident[1] + 128, "the process grows with the upload"
    return "5 GB go up in one request, and come back"


def stalled_clients(node):
    s3, (_, pid) = node.boto(), master()
    s3.create_bucket(Bucket="stalled")
    data = os.urandom(64 * MIB)
    s3.put_object(Bucket="stalled", Key="whole", Body=data)
    _, before = memory(pid, "before")
    with ExitStack() as stack:
        stalled = []
        for number in range(100):
            stalled.append(stack.enter_context(node.begin("GET", "/stalled/whole")))
            stalled.append(stack.enter_context(node.begin("PUT", f"/stalled/{number}", len(data))))
            stalled[-1].sendall(data[: 2 * MIB - 1])
        s3.put_object(Bucket="stalled", Key="meanwhile", Body=data[:MIB])
        same(s3.get_object(Bucket="stalled", Key="meanwhile")["Body"].read(), data[:MIB])
        during = 0
        for _ in range(3):  # the node's buffers take a while to fill
            time.sleep(STALL_SECONDS / 4)
            during = max(during, memory(pid, "stalled")[1])
        time.sleep(STALL_SECONDS)  # reading would end the stall
        _, after = memory(pid, "dropped")
        for connection in stalled:
            with suppress(ConnectionResetError), connection.makefile("rb") as rest:
                assert len(rest.read()) < len(data), "a stalled download was kept"
    same([entry["Key"] for entry in s3.list_objects_v2(Bucket="stalled")["Contents"]], ["meanwhile", "whole"])
    assert during < before + 128 and after < before + 32, "the heap grows"
    return "100 uploads and 100 downloads are dropped and leave no object, while another client is served"


def full_disk(node):
    s3 = node.boto()
    s3.create_bucket(Bucket="full")
    data, keys = os.urandom(30 * MIB), []
    while (answer := outcome(s3.put_object, Bucket="full", Key=str(len(keys)), Body=data)) == "ok":
        keys.append(str(len(keys)))
        assert len(keys) * len(data) < 2 * CAP, "the cap does not hold"
    same(answer, "InsufficientStorage")
    same(outcome(s3.put_object, Bucket="full", Key="0", Body=bytes(CAP)), answer)
    same(outcome(s3.upload_fileobj, Bucket="full", Key="parts", Fileobj=io.BytesIO(bytes(CAP))), answer)
    same([entry["Key"] for entry in s3.list_objects_v2(Bucket="full")["Contents"]], sorted(keys))
    same(s3.list_multipart_uploads(Bucket="full").get("Uploads"), None)
    for key in keys:
        same(s3.get_object(Bucket="full", Key=key)["Body"].read(), data)
        s3.delete_object(Bucket="full", Key=key)
    s3.put_object(Bucket="full", Key="again", Body=data)
    return f"after {len(keys)} objects of 30 MiB, three kinds of upload get {answer} and change nothing; deleting helps"
