"""Nine queue libraries with a backlog, a dead worker and a dead node, on the store and on Redis.

The programs in libraries/ use the files of clients.py, and have a third role: the filler enqueues JOBS jobs
in bulks of 10,000, and writes the library's own count to `waiting`. While the file `hang` exists, a job
writes its number to `hanging` and never ends. They connect to SENTINELS if there are any, else to PORT.
LEASE_SECONDS, unless 0, replaces the library's time after which a worker's jobs come back.
"""
import signal
import sys
import time
from contextlib import ExitStack, contextmanager, suppress

from checks import Failure, attempt, wait_for
from clients import Library
from servers import HERE
from sides import OtherClient, on_both
from wire import call, info

FOLDER = HERE / "libraries"
PROGRAMS = {
    **{name: ["php", FOLDER / "queues.php", name] for name in ("laravel", "symfony")},
    **{name: ["node", FOLDER / "queues.js", name] for name in ("bull", "bullmq", "resque", "groupmq")},
    **{name: [sys.executable, FOLDER / f"with_{name}.py"] for name in ("celery", "rq")},
    "sidekiq": ["ruby", FOLDER / "with_sidekiq.rb"],
}
LEASE_SECONDS = 5
JOBS_AROUND_A_FAULT = 30

# These do not get back a job whose reply dies with the node, on Redis either.
MAY_LOSE_ONE = ("celery", "groupmq", "resque", "sidekiq")


class Queue(Library):
    def __init__(self, name, side, database=0, jobs=0, lease_seconds=0, sentinels=""):
        super().__init__(name, side.master(), 1)
        self.env |= {"DATABASE": str(database), "JOBS": str(jobs), "LEASE_SECONDS": str(lease_seconds),
                     "SENTINELS": sentinels}

    def command(self, role):
        if (self.name, role) == ("sidekiq", "worker"):
            return ["sidekiq", "--timeout", 1, "--require", PROGRAMS["sidekiq"][1]]
        return [*PROGRAMS[self.name], role]

    def fill(self):
        self.start("filler")
        wait_for("the filler", lambda: self.processes["filler"].poll() is not None, seconds=600)
        if not self.lines("waiting"):
            raise Failure(f"the filler has failed; see {self.folder}/filler.log")
        return int(self.lines("waiting")[0])

    def done(self):
        return set(self.lines("done"))


@contextmanager
def all_queues(side, options, **settings):
    with ExitStack() as stack:
        yield [stack.enter_context(Queue(name, side, database, lease_seconds=LEASE_SECONDS, **settings))
               for database, name in enumerate(options.names or PROGRAMS)]


def lagging(queues, condition, seconds=120):
    """Waits for all at once, and returns those that have not met the condition."""
    def behind():
        return [queue for queue in queues if not queue.supervise(lambda: condition(queue))]

    with suppress(Failure):
        wait_for("the libraries", lambda: not behind(), seconds)
    return behind()


@on_both
def backlog(side, options):
    goal = min(options.work or options.jobs, options.jobs)
    for name in options.names or PROGRAMS:
        with attempt(name), Queue(name, side, jobs=options.jobs) as queue:
            with OtherClient(side) as other:
                start = time.monotonic()
                waiting = queue.fill()
                filled = time.monotonic()
                memory = info(side.master(), "memory")["used_memory_human"]
                queue.start("worker")
                while (done := len(queue.done())) < goal:
                    queue.wait_for("a further job", lambda: len(queue.done()) > done, seconds=60, pause=0.5)
                queue.stop("worker")
            twice = len(queue.lines("done")) - len(queue.done())
            side.check(waiting == options.jobs and not (twice or other.errors or other.elections or queue.worker_exits),
                       f"{name}: {waiting} jobs ({memory}) enqueued in {filled - start:.1f} s, {done} done in "
                       f"{time.monotonic() - filled:.1f} s, {twice} twice; {other}")
        call(side.master(), "FLUSHALL")


@on_both
def dead_worker(side, options):
    with all_queues(side, options, jobs=JOBS_AROUND_A_FAULT) as queues:
        for queue in queues:
            queue.fill()
            (queue.folder / "hang").touch()
            queue.start("worker")
        lagging(queues, lambda queue: queue.lines("hanging"), seconds=60)
        time.sleep(2)  # Celery goes on fetching ahead, and would lose the job between its pop and its note.
        with OtherClient(side) as other:
            for queue in queues:
                if queue.name == "sidekiq":  # Its free edition gives jobs back only when it is told to stop.
                    queue.processes["worker"].terminate()
                    queue.processes["worker"].wait(60)
                queue.stop("worker")
                (queue.folder / "hang").unlink()
            time.sleep(LEASE_SECONDS)  # Celery looks at its start, and then only every 100 s.
            for queue in queues:
                queue.start("worker")
            late = lagging(queues, lambda queue: len(queue.done()) == JOBS_AROUND_A_FAULT)
        for queue in queues:
            held = set(queue.lines("hanging"))
            side.check(held and queue not in late, f"{queue.name}: {len(held & queue.done())} of a dead worker's "
                       f"{len(held)} jobs came back, {len(queue.done())} of {JOBS_AROUND_A_FAULT} done")
        side.check(not (other.errors or other.elections), other)


def without_further_jobs(queues):
    goals = {queue: len(queue.lines("acknowledged")) + JOBS_AROUND_A_FAULT for queue in queues}
    return lagging(queues, lambda queue: len(queue.done()) >= goals[queue], seconds=45)


@on_both
def dead_node(side, options):
    with all_queues(side, options, sentinels=side.sentinels()) as queues:
        for queue in queues:
            queue.start("worker")
            queue.start("producer")
        stuck = without_further_jobs(queues)
        with OtherClient(side) as other:
            time.sleep(0.5)
            side.signal_master(signal.SIGKILL)
            stuck += without_further_jobs(queues)
            for queue in queues:
                (queue.folder / "stop").touch()
            lagging(set(queues) - set(stuck), lambda queue: queue.processes["producer"].poll() == 0 and not queue.lost(), 80)
        for queue in queues:
            side.check(queue not in stuck and len(queue.lost()) <= (queue.name in MAY_LOSE_ONE),
                       f"{queue.name}: {'STUCK, ' * (queue in stuck)}{queue.figures()}")
        side.check(not other.errors, other)
