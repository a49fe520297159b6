"""Celery's task and producer, with the queue in database 0 and the results in database 1."""
import time
from concurrent.futures import ThreadPoolExecutor

from celery import Celery

from producing import URL, enqueue_until_stopped, note, note_error

app = Celery("trial", broker=f"{URL}/0", backend=f"{URL}/1")


@app.task
def square(number):
    note("done", number)
    return number * number


def has_result(number, task_id, seconds):
    try:
        return app.AsyncResult(task_id).get(timeout=seconds) == number * number
    except Exception as error:
        note_error(error)
        return False


def produce():
    task_ids, early = {}, {}
    # Only a result that is awaited before it exists comes as a message.
    with ThreadPoolExecutor(1) as waiter:

        def enqueue(number):
            task_ids[number] = square.delay(number).id
            if number % 5 == 0:
                early[number] = waiter.submit(has_result, number, task_ids[number], 10)

        enqueue_until_stopped(enqueue)
    awaited = sum(future.result() for future in early.values())
    deadline = time.monotonic() + 60
    right = sum(has_result(*task, max(0.1, deadline - time.monotonic())) for task in task_ids.items())
    note("checks", f"{'ok' if right == len(task_ids) and awaited else 'FAILED'} {right} of {len(task_ids)} results "
                   f"in database 1; get() gave {awaited} of {len(early)} at once")
