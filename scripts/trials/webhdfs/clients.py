"""Calls a WebHDFS URL with HdfsCLI, fsspec and pandas, and prints each outcome on a line."""
import contextlib
import getpass
import hashlib
import random
import signal
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import urlsplit

import fsspec
import hdfs
import pandas

URL = urlsplit(sys.argv[1])
MIB = 1 << 20
LARGE = random.Random(1).randbytes(12 * MIB)
TABLE = pandas.DataFrame({"n": range(1000), "name": ["Müller", "a,b"] * 500})
# The account that runs HDFS is its superuser.
ada, bob, admin = (hdfs.InsecureClient(URL.geturl(), user, timeout=60) for user in ("ada", "bob", getpass.getuser()))
fs = fsspec.filesystem("webhdfs", host=URL.hostname, port=URL.port, user="ada")


def show(name, call):
    signal.alarm(120)  # fsspec has no time limit
    try:
        outcome = call()
    except Exception as error:
        print(name, "=> raises", getattr(error, "exception", None) or type(error).__name__, flush=True)
        return
    if isinstance(outcome, bytes) and len(outcome) > 40:
        outcome = f"{len(outcome)} bytes, {hashlib.sha256(outcome).hexdigest()[:16]}"
    print(name, "=>", ascii(outcome), flush=True)


def read(path, client=ada, **options):
    with client.read(path, **options) as reader:
        return reader.read()


def write(path, data, **options):
    ada.write(path, data, **options)
    return read(path)


def status(path, *keys):
    found = ada.status(path)
    return [found.get(key) for key in keys or ("type", "length", "owner", "permission", "pathSuffix")]


def url(path):
    return f"webhdfs://ada@{URL.netloc}{path}"


def tree(folder):
    return sorted((str(it.relative_to(folder)), it.stat().st_size) for it in folder.rglob("*") if it.is_file())


def hdfscli_bytes():
    def one_write():
        with ada.write("/c/large") as writer:
            writer.write(LARGE)
        return read("/c/large")

    yield "write", lambda: write("/c/f", b"0123456789")
    yield "write nothing", lambda: write("/c/empty", b"")
    yield "write 12 MiB", lambda: write("/large", LARGE)
    yield "one write of 12 MiB to a writer", one_write
    yield "append a generator of 3 MiB", lambda: write("/c/large", iter([LARGE[: 3 * MIB], b"x"]), append=True)
    yield "many small writes", lambda: write("/c/lines", (b"%d\n" % n for n in range(20000)))
    yield "write again", lambda: write("/c/f", b"x")
    yield "overwrite", lambda: write("/c/lines", "é\n", encoding="utf-8", overwrite=True)
    yield "overwrite a folder", lambda: write("/c", b"x", overwrite=True)
    yield "write below a file", lambda: write("/c/f/g", b"x")
    yield "write with options", lambda: write("/c/o", LARGE, permission=600, blocksize=MIB, replication=2, buffersize=9)
    yield "their status", lambda: status("/c/o", "permission", "blockSize", "replication")
    yield "append nothing", lambda: write("/c/f", b"", append=True)
    yield "append to no file", lambda: write("/c/none", b"x", append=True)
    yield "append to a folder", lambda: write("/c", b"x", append=True)
    for name in ("a b", "a+b", "a%20b", "k=v", "é世", "a&b?c#d", "a;b", "[a]{b}"):
        yield f"write {ascii(name)}", lambda: write("/names/" + name, b"x")
    yield "their names", lambda: ada.list("/names")
    for offset, length in ((3, 4), (7, 99), (0, 0), (10, None), (11, None), (-1, None)):
        yield f"read {length} from {offset}", lambda: read("/c/f", offset=offset, length=length)
    yield "read across blocks", lambda: read("/c/o", offset=MIB - 7, length=2 * MIB)
    for path in ("/c/none", "/c", "/c/f/g"):
        yield f"read {path}", lambda: read(path)
    for path in ("/c/f", "/c/empty", "/c/o", "/c"):
        yield f"checksum {path}", lambda: sorted(ada.checksum(path).items())


def hdfscli_names(local):
    for path in ("/c/f", "/c", "/c/none", "/c/f/g"):
        yield f"status {path}", lambda: status(path)
        yield f"list {path}", lambda: ada.list(path)
    yield "fields of a file", lambda: sorted(ada.status("/c/f"))
    yield "fields of a folder", lambda: sorted(ada.status("/c").keys() - {"childrenNum"})
    yield "children", lambda: status("/c", "childrenNum")
    yield "fields of a summary", lambda: sorted(ada.content("/c").keys() - {"fileAndDirectoryCount"})
    yield "summary", lambda: [ada.content("/c")[key] for key in ("length", "fileCount", "directoryCount", "quota")]
    yield "home", lambda: ada.resolve("x")
    yield "makedirs", lambda: (ada.makedirs("/m/a/b", 700), status("/m/a/b"))
    yield "a folder on its way", lambda: status("/m/a")
    yield "a folder on a file's way", lambda: (ada.write("/m/w/f", b""), status("/m/w"))
    yield "makedirs of a file", lambda: ada.makedirs("/c/f")
    yield "makedirs below a file", lambda: ada.makedirs("/c/f/g")
    yield "upload", lambda: ada.upload("/up", str(local / "in"), n_threads=2, chunk_size=2 * MIB)
    yield "upload over a file", lambda: ada.upload("/up/a", str(local / "in/a"), overwrite=True)
    yield "upload below a file", lambda: ada.upload("/up/a/b", str(local / "in/a"))
    yield "download", lambda: tree(Path(ada.download("/up", str(local / "out"), n_threads=2)))
    yield "walk", lambda: list(ada.walk("/up"))
    yield "children in a list", lambda: [it.get("childrenNum") for _, it in ada.list("/up", status=True)]
    for old, new in (("/up/a", "/up/b"), ("/up/b", "/m"), ("/m/b", "/c/f"), ("/no", "/x"), ("/m/b", "/no/b")):
        yield f"rename {old} {new}", lambda: ada.rename(old, new)
    yield "set_times", lambda: (ada.set_times("/m/b", 1000, 2000), status("/m/b", "accessTime", "modificationTime"))
    yield "set_permission", lambda: (ada.set_permission("/m/b", 640), status("/m/b"))
    yield "set_replication", lambda: (ada.set_replication("/m/b", 2), status("/m/b", "replication"))
    yield "set_replication of a folder", lambda: ada.set_replication("/m", 2)
    yield "set_owner", lambda: (admin.write("/own", b""), admin.set_owner("/own", "bob", "staff"), status("/own"))
    yield "another's read", lambda: read("/c/o", bob)
    yield "another's write", lambda: bob.write("/m/a/b/x", b"x")
    yield "another's set_permission", lambda: bob.set_permission("/c/f", 777)
    yield "acl_status", lambda: [ada.acl_status("/c/f")[key] for key in ("entries", "owner", "permission", "stickyBit")]
    yield "set_acl", lambda: ada.set_acl("/c/empty", "user:bob:rw-", clear=False)
    yield "allow_snapshot", lambda: (admin.write("/s/f", b"old"), admin.allow_snapshot("/s"))
    yield "create_snapshot", lambda: admin.create_snapshot("/s", "one")
    yield "rename_snapshot", lambda: (admin.rename_snapshot("/s", "one", "two"), read("/s/.snapshot/two/f"))
    yield "delete_snapshot", lambda: (admin.delete_snapshot("/s", "two"), admin.list("/s/.snapshot"))
    yield "disallow_snapshot", lambda: admin.disallow_snapshot("/s")
    yield "delete to the trash", lambda: ada.delete("/m/b", skip_trash=False)
    yield "delete a full folder", lambda: ada.delete("/up")
    yield "delete twice", lambda: [ada.delete("/up", recursive=True) for _ in range(2)]


def fsspec_calls(local):
    def seek():
        with fs.open("/f/large", block_size=MIB) as file:
            file.seek(-9, 2)
            return file.read()

    def append():
        with fs.open("/f/t.csv", "ab") as file:
            file.write(b"x")

    def transaction():
        with fs.transaction:
            fs.pipe("/f/committed", b"x")
        return fs.cat("/f/committed")

    def deleted_between_the_steps():
        def delete(location):
            if "op=OPEN" in location:
                ada.delete("/gone")
            return location

        ada.write("/gone", b"x" * 999)
        late = fsspec.filesystem("webhdfs", host=URL.hostname, port=URL.port, user="ada", data_proxy=delete)
        return late.cat("/gone")[:18]

    for name in ("t.csv", "t.csv.gz", "t.csv.zip"):
        at = url("/f/" + name)
        yield f"pandas {name}", lambda: (TABLE.to_csv(at, index=False), pandas.read_csv(at).equals(TABLE))
    yield "pandas without a file", lambda: pandas.read_csv(url("/f/none"))
    yield "pipe and cat", lambda: (fs.pipe("/f/large", LARGE), fs.cat("/f/large"))[1]
    yield "seek", seek
    yield "append", append
    yield "transaction", transaction
    yield "touch", lambda: (fs.touch("/f/empty"), status("/f/empty"))
    yield "cp and mv", lambda: (fs.cp("/f/t.csv", "/f/u"), fs.mv("/f/u", "/f/v"), fs.ukey("/f/v") == fs.ukey("/f/t.csv"))
    yield "put", lambda: (fs.put(str(local / "in"), "/f/in", recursive=True), fs.find("/f/in"), fs.du("/f/in"))
    yield "get", lambda: (fs.get("/f/in", str(local / "got"), recursive=True), tree(local / "got"))
    yield "glob", lambda: fs.glob("/f/*.csv*")
    for path in ("/f/", "/f/v", "/f//in", "/f/./in", "/f/in/../in", "/none"):
        yield f"ls {path}", lambda: fs.ls(path)
    yield "doubled slashes", lambda: (fs.pipe("/f//two", b"x"), fs.cat("/f//two"), fs.rm("/f//two"), fs.exists("/f/two"))
    yield "chmod", lambda: (fs.chmod("/f/v", "600"), status("/f/v"))
    yield "delegation token", fs.get_delegation_token
    yield "rm", lambda: (fs.rm("/f/in", recursive=True), fs.exists("/f/in"))
    yield "a file deleted between the steps", deleted_between_the_steps


def crowds():
    def idle_readers():
        with contextlib.ExitStack() as stack:
            readers = [stack.enter_context(ada.read("/large")) for _ in range(30)]
            return pandas.read_csv(url("/f/t.csv")).equals(TABLE), sum(it.read() == LARGE for it in readers)

    def writers():
        all_open = threading.Barrier(40, timeout=60)

        def parts():
            # More than the sockets hold, so the server must take bytes of all at once.
            yield from (LARGE[at * MIB : (at + 1) * MIB] for at in range(6))
            all_open.wait()
            yield b"end"

        with ThreadPoolExecutor(40) as pool:
            return sum(pool.map(lambda n: write(f"/w/{n}", parts()) == LARGE[: 6 * MIB] + b"end", range(40)))

    yield "pandas beside 30 idle readers", idle_readers
    yield "40 writers", writers


def main(local):
    (local / "in/d").mkdir(parents=True)
    (local / "in/a").write_bytes(b"a")
    (local / "in/d/b").write_bytes(LARGE[: 3 * MIB])
    for client, calls in (
        ("HdfsCLI", hdfscli_bytes()),
        ("HdfsCLI", hdfscli_names(local)),
        ("fsspec", fsspec_calls(local)),
        ("crowd", crowds()),
    ):
        for name, call in calls:
            show(f"{client}: {name}", call)


with tempfile.TemporaryDirectory() as scratch:
    main(Path(scratch))
