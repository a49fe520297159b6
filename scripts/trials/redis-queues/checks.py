"""Prints the verdicts, and waits for conditions."""
import time
from contextlib import contextmanager

from wire import Refusal

PATIENCE_SECONDS = 120
failures = []


class Failure(Exception):
    """The steps that depend on this one cannot go on."""


def check(passed, text):
    print("ok    " if passed else "FAILED", text)
    if not passed:
        failures.append(text)


@contextmanager
def attempt(name):
    """Turns a failure into a failed check, so that independent steps still run."""
    try:
        yield
    except (Failure, Refusal, OSError) as problem:
        check(False, f"{name}: {type(problem).__name__}: {problem}")


def wait_for(what, condition, seconds=PATIENCE_SECONDS, pause=0.2):
    """Returns the condition's first true value. Servers may be away meanwhile."""
    deadline = time.monotonic() + seconds
    last = ""
    while time.monotonic() < deadline:
        try:
            if result := condition():
                return result
        except (Refusal, OSError) as problem:
            if isinstance(problem, Refusal) and not problem.passes:
                raise
            last = f" ({problem})"
        time.sleep(pause)
    raise Failure(f"waited {seconds} s for {what}{last}")
