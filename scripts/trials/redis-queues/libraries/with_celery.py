"""Celery's programs."""
import base64
import json
import uuid

from celery import Celery

from common import DATABASE, LEASE_SECONDS, PORT, SENTINELS, perform, play

sentinels = ";".join(f"sentinel://{host}:{port}/{DATABASE}" for host, port in SENTINELS)
app = Celery("trial", broker=sentinels or f"redis://127.0.0.1:{PORT}/{DATABASE}")
app.conf.broker_transport_options = {"master_name": "mymaster"}
if LEASE_SECONDS:
    app.conf.broker_transport_options["visibility_timeout"] = LEASE_SECONDS
task = app.task(name="perform", acks_late=True)(perform)


def add_all(numbers):
    """Celery has no bulk, so the first message is its own and the others are copies."""
    task.delay(numbers[0])
    with app.connection() as connection:
        store = connection.default_channel.client
        message = json.loads(store.lindex("celery", 0))

        def copy(number):
            message["body"] = base64.b64encode(json.dumps([[number], {}, {}]).encode()).decode()
            message["headers"]["id"] = message["properties"]["delivery_tag"] = str(uuid.uuid4())
            return json.dumps(message)

        for first in range(1, len(numbers), 1000):
            store.lpush("celery", *map(copy, numbers[first:first + 1000]))


def count():
    with app.connection() as connection:
        return connection.default_channel.queue_declare("celery", passive=True).message_count


# With these features a worker may take no jobs after a reconnection, on Redis too.
WORKER = ["worker", "--without-mingle", "--without-gossip", "--without-heartbeat"]
play(task.delay, add_all, count, lambda: app.worker_main(WORKER))
