"""RQ's programs. Its lease is always a minute longer than the interval of its heartbeats."""
from redis import Redis, Sentinel
from rq import Queue, Retry, SimpleWorker, Worker

from common import DATABASE, LEASE_SECONDS, PORT, SENTINELS, perform, play

store = Sentinel(SENTINELS).master_for("mymaster", db=DATABASE) if SENTINELS else Redis("127.0.0.1", PORT, DATABASE)
queue = Queue(connection=store)
retry = Retry(max=1)


def work():
    if LEASE_SECONDS:
        Worker([queue], connection=store, job_monitoring_interval=1, maintenance_interval=1, worker_ttl=17).work()
    else:  # A fork for each job of a backlog would measure the kernel.
        SimpleWorker([queue], connection=store).work(logging_level="WARNING")


play(lambda number: queue.enqueue(perform, number, retry=retry),
     lambda numbers: queue.enqueue_many([Queue.prepare_data(perform, (number,), retry=retry) for number in numbers]),
     lambda: queue.count, work)
