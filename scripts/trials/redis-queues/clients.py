"""Runs each library's producer and worker at one node, and kills leaders among the other two.

The programs get the port in PORT, and append lines to files in their folder:
  acknowledged  the producer: a job whose enqueueing returned
  errors        the producer: what the library raised
  done          the worker: a job that it ran
  checks        the producer: "ok TEXT" or "FAILED TEXT" about what only this library has
The producer enqueues until the file `stop` exists, then makes its checks and exits.
"""
import os
import signal
import subprocess
import sys
from collections import Counter
from contextlib import ExitStack, suppress
from pathlib import Path

from checks import Failure, attempt, check, wait_for
from servers import BIN, HERE, TOOLS, Cluster, end, pid_at, real_redis
from wire import HOST

KILLS = 2
JOBS_BETWEEN_KILLS = 100


def java(*arguments):
    return ["java", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-cp", (TOOLS / "classpath").read_text(), *arguments]


def spring(*arguments):
    return java(HERE / "WebSessions.java", *arguments)


# The commands of the producer and the worker.
PROGRAMS = {
    "celery": ([sys.executable, "-c", "import celery_jobs; celery_jobs.produce()"],
               [BIN / "celery", "--app", "celery_jobs", "worker"]),
    "sidekiq": (["ruby", HERE / "sidekiq_jobs.rb"], ["sidekiq", "--require", HERE / "sidekiq_jobs.rb"]),
    "rq": ([sys.executable, "-c", "import rq_jobs; rq_jobs.produce()"], [BIN / "rq", "worker"]),
    "bullmq": (["node", HERE / "bullmq_jobs.js", "produce"], ["node", HERE / "bullmq_jobs.js", "work"]),
    "spring": (spring("produce", "default"), spring("work", "default")),
    "spring-indexed": (spring("produce", "indexed"), spring("work", "indexed")),
}


class Library:
    def __init__(self, name, port, groups):
        self.name = name
        self.folder = Path(name).resolve()
        url = f"redis://{HOST}:{port}"
        self.env = os.environ | {
            "PORT": str(port), "STORE_GROUPS": str(groups), "REDIS_URL": url, "RQ_REDIS_URL": url,
            "PYTHONPATH": str(HERE), "PYTHONDONTWRITEBYTECODE": "1", "NODE_PATH": str(TOOLS / "node_modules"),
        }
        self.processes = {}
        self.worker_exits = 0

    def __enter__(self):
        self.folder.mkdir(exist_ok=True)
        return self

    def __exit__(self, *_):
        for role in list(self.processes):
            self.stop(role)

    def command(self, role):
        return PROGRAMS[self.name][role == "worker"]

    def start(self, role):
        command = self.command(role)
        with open(self.folder / f"{role}.log", "a") as log:
            self.processes[role] = subprocess.Popen(list(map(str, command)), cwd=self.folder, env=self.env,
                                                    stdout=log, stderr=log, start_new_session=True)

    def stop(self, role):
        """With its children, since workers fork."""
        process = self.processes.pop(role)
        # RQ gives each job a process group of its own.
        file = Path(f"/proc/{process.pid}/task/{process.pid}/children")
        children = list(map(int, file.read_text().split())) if process.poll() is None and file.exists() else []
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        for child in children:
            with suppress(ProcessLookupError):
                os.kill(child, signal.SIGKILL)
        process.wait()

    def lines(self, name):
        file = self.folder / name
        return file.read_text().split("\n")[:-1] if file.exists() else []

    def supervise(self, condition):
        """Restarts a worker that has ended, as systemd would."""
        if self.processes["worker"].poll() is not None:
            self.worker_exits += 1
            if self.worker_exits > 10:
                raise Failure(f"the worker keeps ending; see {self.folder}/worker.log")
            self.stop("worker")
            self.start("worker")
        if "producer" in self.processes and self.processes["producer"].poll():
            raise Failure(f"the producer has failed; see {self.folder}/producer.log")
        return condition()

    def wait_for(self, what, condition, **limits):
        wait_for(what, lambda: self.supervise(condition), **limits)

    def await_jobs(self):
        goal = len(self.lines("done")) + JOBS_BETWEEN_KILLS
        self.wait_for(f"{JOBS_BETWEEN_KILLS} more jobs", lambda: len(self.lines("done")) >= goal)

    def lost(self):
        return set(self.lines("acknowledged")) - set(self.lines("done"))

    def finish(self):
        (self.folder / "stop").touch()
        self.wait_for("the producer's checks", lambda: self.processes["producer"].poll() == 0, seconds=400)
        with suppress(Failure):  # The verdict counts what is missing.
            while missing := len(self.lost()):  # A worker that lags gets time as long as it gains.
                self.wait_for("the last jobs", lambda: len(self.lost()) < missing)

    def figures(self):
        done = Counter(self.lines("done"))
        return (f"{len(self.lines('acknowledged'))} acknowledged, {len(done)} done, "
                f"{len(self.lost())} lost, {sum(n > 1 for n in done.values())} done twice, "
                f"{len(self.lines('errors'))} errors at the producer, {self.worker_exits} worker exits")

    def judge(self, kills):
        check(self.lines("acknowledged") and not self.lost(), f"{self.name}: {kills} kills, {self.figures()}")
        for error, times in Counter(error[:110] for error in self.lines("errors")).most_common(3):
            print(f"         {times} x {error}")
        for line in self.lines("checks"):
            verdict, text = line.split(" ", 1)
            check(verdict == "ok", f"{self.name}: {text}")


def kill_leader(cluster):
    if cluster.leader() == cluster.ports[0]:
        cluster.transfer(cluster.ports[1])
    leader = cluster.leader()
    if leader == cluster.ports[0]:
        raise Failure("the clients' node has kept the leadership")
    end([pid_at(leader)])
    cluster.start_missing()


def run(options):
    with ExitStack() as servers:
        cluster = None if options.redis else servers.enter_context(Cluster(options))
        port = cluster.ports[0] if cluster else servers.enter_context(real_redis(options.base_port + 10))
        for name in dict.fromkeys(options.names or PROGRAMS):
            with Library(name, port, options.groups) as library:
                kills = 0
                with attempt(name):
                    library.start("worker")
                    library.start("producer")
                    library.await_jobs()
                    for _ in range(KILLS):
                        if cluster:
                            kill_leader(cluster)
                            kills += 1
                        library.await_jobs()
                    library.finish()
                library.judge(kills)
