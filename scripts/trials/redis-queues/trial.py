"""Runs the chosen parts, each in an empty folder of its own. `run` starts this."""
import argparse
import os
import shutil
import signal
import sys

import checks
import clients
import discovery
import jobs
import limits
import million
import queues
from servers import TOOLS

PARTS = {"clients": clients.run, "jobs": jobs.run, "million": million.run,
         "backlog": queues.backlog, "dead-worker": queues.dead_worker, "dead-node": queues.dead_node,
         "discovery": discovery.run, "limits": limits.run}
NAMES = {"clients": clients.PROGRAMS} | dict.fromkeys(("backlog", "dead-worker", "dead-node"), queues.PROGRAMS)
NAMES["limits"] = [*limits.CASES, "kills"]


def parse():
    parser = argparse.ArgumentParser(prog="scripts/trial redis-queues")
    parser.add_argument("part", nargs="?", choices=PARTS)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(clients.PROGRAMS | queues.PROGRAMS))
    parser.add_argument("--base-port", type=int, default=28000)
    parser.add_argument("--groups", type=int, default=1)
    parser.add_argument("--redis", action="store_true")
    parser.add_argument("--store", action="store_true")
    parser.add_argument("--jobs", type=int, default=200_000)
    parser.add_argument("--work", type=int, default=2000)
    options = parser.parse_intermixed_args()
    names = NAMES.get(options.part, ())
    if set(options.names) - set(names):
        parser.error(f"{options.part} takes {', '.join(names) or 'no names'}")
    if options.groups > 1 and names is queues.PROGRAMS:
        parser.error(f"{options.part} needs a store of one group")
    return options


def main():
    options = parse()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    everything = [part for part in PARTS if not (options.groups > 1 and NAMES.get(part) is queues.PROGRAMS)]
    for part in [options.part] if options.part else everything:
        folder = TOOLS / "runs" / part
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        os.chdir(folder)
        with checks.attempt(part):
            PARTS[part](options)
    if checks.failures:
        sys.exit(f"FAILED: {len(checks.failures)} of the checks; see {TOOLS / 'runs'}")
    print("PASSED")


if __name__ == "__main__":
    main()
