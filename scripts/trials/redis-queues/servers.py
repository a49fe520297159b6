"""Starts, kills and stops Troupe's nodes and Redis, with their data in the current folder."""
import os
import shutil
import signal
import subprocess
from contextlib import contextmanager
from pathlib import Path

from checks import Failure, wait_for
from wire import HOST, call, info

HERE = Path(__file__).resolve().parent
TOOLS = Path(os.environ["TOOLS"])
BIN = TOOLS / "conda/bin"
TROUPE = os.path.abspath(os.environ["TROUPE"])


def output_of(*command):
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=False)
    if done.returncode:
        words = " ".join(map(str, command))
        raise Failure(f"{words} exits with {done.returncode}: {done.stdout[-500:]}{done.stderr[-500:]}")
    return done.stdout


def has_ended(pid):
    """A detached node stays a zombie where nobody collects orphans. Its last thread frees the ports."""
    try:
        return "State:\tZ" in (status := Path(f"/proc/{pid}/status").read_text()) and "Threads:\t1\n" in status
    except (FileNotFoundError, ProcessLookupError):
        return True


def end(pids, how=signal.SIGKILL):
    for pid in pids:
        os.kill(pid, how)
    wait_for("the end of a server", lambda: all(map(has_ended, pids)), pause=0.01)


def pid_at(port):
    return int(info(port, "server")["process_id"])


class Cluster:
    """Three nodes of `troupe up` with only the store. A node is known by its Redis port."""

    def __init__(self, options, folder="data", java_options=None):
        self.java_options = [f"--java-options={java_options}"] if java_options else []
        self.base_port = options.base_port
        self.groups = options.groups
        self.ports = [self.base_port + 10 * n for n in (1, 2, 3)]
        self.data = Path(folder).resolve()

    def __enter__(self):
        self.data.mkdir()
        (self.data / "troupe.conf").write_text("troupe.node.roles = [store]\n")
        groups = ["--groups", self.groups] if self.groups > 1 else []
        try:
            self.troupe("up", "--detach", "--base-port", self.base_port, *groups, *self.java_options)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.troupe("down")
        # Hundreds of megabytes, unlike the logs beside them.
        for journal in self.data.glob("*/journal"):
            shutil.rmtree(journal)

    def troupe(self, *words):
        return output_of(TROUPE, *words, "--data", self.data)

    def start_missing(self):
        self.troupe("up", "--detach")

    def leader(self):
        def leading():
            return [port for port in self.ports if info(port, "troupe")["raft_role"] == "leader"]

        return wait_for("a leader", leading)[0]

    def transfer(self, port):
        self.troupe("members", "transfer", f"n{self.ports.index(port) + 1}")

    def terms(self):
        return [int(info(port, "troupe")["term"]) for port in self.ports]


@contextmanager
def real_redis(port, *settings):
    """One that syncs each write, as the store does."""
    folder = Path(f"redis-{port}")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    command = [BIN / "redis-server", "--bind", HOST, "--port", port, "--save", "", "--appendonly", "yes",
               "--appendfsync", "always", "--repl-diskless-sync-delay", 0, "--logfile", "redis.log", *settings]
    with subprocess.Popen(list(map(str, command)), cwd=folder) as process:
        try:
            # Nothing is written to another server that happens to have the port.
            wait_for(f"Redis at {port}", lambda: pid_at(port) == process.pid and call(port, "PING"), seconds=20)
            yield port
        finally:
            process.kill()
