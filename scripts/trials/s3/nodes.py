"""Starts clusters in the current folder, and points clients at them."""
import json
import os
import shutil
import socket
import subprocess
import time
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError

HERE = Path(__file__).parent
HOST = "127.0.0.1"
BASE_PORT = int(os.environ.get("BASE_PORT", 7900))
TROUPE = os.path.abspath(shutil.which(os.environ["TROUPE"]))
LOGS = Path(os.environ["TOOLS"], "logs")
MIB = 1 << 20
STALL_SECONDS = 20
CAP = 200 * MIB
NO_RETRIES = Config(retries={"total_max_attempts": 1}, read_timeout=120)


def run(*command, **env):
    done = subprocess.run(list(map(str, command)), env=os.environ | env, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, f"{command} exits with {done.returncode}: {done.stdout[-2000:]}{done.stderr[-2000:]}"
    return done.stdout


def same(got, expected):
    assert got == expected, f"{got!r:.500} instead of {expected!r:.500}"


def outcome(call, **arguments):
    try:
        call(**arguments)
        return "ok"
    except ClientError as refusal:
        return refusal.response["Error"]["Code"]


def eventually(attempt):
    """Repeats a call while a server starts."""
    deadline = time.monotonic() + 90
    while True:
        try:
            return attempt()
        except Exception:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)


@dataclass
class Endpoint:
    port: int
    key: str = "any"
    secret: str = "any"
    ca: str | None = None

    @property
    def url(self):
        return f"{'https' if self.ca else 'http'}://{HOST}:{self.port}"

    def env(self):
        trust = dict.fromkeys(["AWS_CA_BUNDLE", "NODE_EXTRA_CA_CERTS", "RCLONE_CA_CERT", "RESTIC_CACERT"], self.ca)
        return {"AWS_ENDPOINT_URL": self.url, "AWS_REGION": "us-east-1", "AWS_ACCESS_KEY_ID": self.key,
                "AWS_SECRET_ACCESS_KEY": self.secret, **(trust if self.ca else {})}

    def boto(self, config=None):
        return boto3.client("s3", "us-east-1", endpoint_url=self.url, verify=self.ca, config=config,
                            aws_access_key_id=self.key, aws_secret_access_key=self.secret)

    def begin(self, method, path, length=0):
        """Sends only the head of an unsigned request."""
        connection = socket.create_connection((HOST, self.port), timeout=90)
        head = f"{method} {path} HTTP/1.1\r\nHost: {HOST}:{self.port}\r\nContent-Length: {length}\r\n\r\n"
        connection.sendall(head.encode())
        return connection


def s3_port(number):
    return BASE_PORT + 10003 + 10 * number


def master():
    """Returns the index and the process of the node that has GFS' master."""
    nodes = json.loads(run(TROUPE, "status", "--json"))["nodes"]
    index = [node["name"] for node in nodes].index(nodes[0]["services"]["gfs"]["master"])
    return index, nodes[index]["pid"]


@contextmanager
def server(log, *command, **env):
    with open(log, "w") as out, subprocess.Popen(command, env=os.environ | env, stdout=out, stderr=out) as process:
        try:
            yield
        finally:
            process.kill()


@contextmanager
def up(count, *options):
    try:
        run(TROUPE, "up", "--detach", "--with", "s3", "--nodes", count, "--base-port", BASE_PORT, *options)
        endpoints = [Endpoint(s3_port(number)) for number in range(1, count + 1)]
        yield endpoints if count > 1 else endpoints[0]
    finally:
        run(TROUPE, "down", "--data", "data")


def one():
    return up(1)


def three():
    return up(3)


def impatient():
    return up(1, f"--java-options=-Xmx512m -Dtroupe.s3.stall-timeout={STALL_SECONDS}s")


def capped():
    return up(1, f"--java-options=-Dtroupe.disk.max-bytes.gfs={CAP}")


@contextmanager
def secured():
    run(TROUPE, "init", "--with", "s3", "--base-port", BASE_PORT, HOST)
    admin = ["--config", "cluster/admin"]
    with server("secured.log", TROUPE, "node", "--config", "cluster/n1/node.conf"):
        eventually(lambda: socket.create_connection((HOST, s3_port(1))).close())
        eventually(lambda: run(TROUPE, "status", *admin))
        rights = ",".join(f"gfs:/{bucket}" for bucket in ["boto", "javascript", "rclone", "restic", "duckdb"])
        Path("ann.user").touch(0o600)
        Path("ann.user").write_text(run(TROUPE, "users", "add", "ann", "--write", rights, *admin))
        key, secret = (line.split("=", 1)[1] for line in run(TROUPE, "users", "s3-key", "ann.user").split())
        yield Endpoint(s3_port(1), key, secret, os.path.abspath("cluster/admin/ca.pem"))


def keep_logs(name):
    LOGS.mkdir(exist_ok=True)
    for log in [*Path().glob("*.log"), *Path().rglob("node.log")]:
        shutil.copy(log, LOGS / "-".join([name, *log.parts]))
