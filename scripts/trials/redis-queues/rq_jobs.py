"""RQ's job and producer."""
from redis import Redis
from rq import Queue

from producing import URL, enqueue_until_stopped, note


def record(number):
    note("done", number)


def produce():
    queue = Queue(connection=Redis.from_url(URL))
    enqueue_until_stopped(lambda number: queue.enqueue(record, number))
