"""What the Python producers and workers share. clients.py describes the files."""
import itertools
import os
import time

URL = os.environ["REDIS_URL"]


def note(file, line):
    with open(file, "a") as out:
        out.write(f"{line}\n")


def note_error(error):
    note("errors", " ".join(f"{type(error).__name__}: {error}".split()))


def enqueue_until_stopped(enqueue, pause=0.04):
    for number in itertools.count():
        if os.path.exists("stop"):
            return
        try:
            enqueue(number)
            note("acknowledged", number)
        except Exception as error:
            note_error(error)
        time.sleep(pause)
