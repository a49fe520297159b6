"""The two servers. Each is a context that gives its port, and leaves no process behind."""
import json
import os
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

from resp import Connection

SMALL_JVM = "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"


def serves(port, process):
    """False for another server at this port, which must not be emptied."""
    try:
        connection = Connection(port)
    except OSError:
        return False
    info = connection.call("INFO", "server").value
    connection.close()
    return f"process_id:{process.pid}\r" in info


@contextmanager
def redis(port):
    with tempfile.TemporaryDirectory() as folder:
        # Redis ends a blocked command only at a tick of its clock.
        options = ["--bind", "127.0.0.1", "--port", str(port), "--dir", folder, "--save", "", "--hz", "500"]
        log = Path(folder, "log")
        process = subprocess.Popen([os.environ["REDIS_SERVER"], *options, "--logfile", log])
        try:
            while not serves(port, process):
                if process.poll() is not None:
                    sys.exit(f"redis-differential: Redis has ended\n{log.read_text() if log.exists() else ''}")
                time.sleep(0.05)
            yield port
        finally:
            process.kill()
            process.wait()


@contextmanager
def store(base_port, groups):
    with tempfile.TemporaryDirectory() as folder:

        def troupe(*words):
            done = subprocess.run([os.environ["TROUPE"], *words, "--data", folder], stdout=subprocess.PIPE)
            if done.returncode:
                sys.exit(f"redis-differential: troupe {words[0]} failed\n{done.stdout.decode()}")
            return done.stdout

        # A busy machine must not make a difference.
        Path(folder, "troupe.conf").write_text("troupe.node.roles = [store]\ntroupe.redis.request-timeout = 20 s\n")
        try:
            grown = ["--groups", str(groups)] if groups > 1 else []
            troupe("up", "--detach", "--base-port", str(base_port), f"--java-options={SMALL_JVM}", *grown)
            yield json.loads(troupe("status", "--json"))["nodes"][0]["ports"]["redis"]
        finally:
            troupe("down")
