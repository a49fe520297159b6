"""Runs the chosen parts, each in an empty folder of its own. `run` starts this."""
import argparse
import os
import shutil
import signal
import sys

import checks
import clients
import jobs
import million
import upgrade
from servers import TOOLS

PARTS = {"clients": clients.run, "jobs": jobs.run, "million": million.run, "upgrade": upgrade.run}


def parse():
    parser = argparse.ArgumentParser(prog="scripts/trial redis-queues")
    parser.add_argument("part", nargs="?", choices=PARTS)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(clients.PROGRAMS))
    parser.add_argument("--base-port", type=int, default=28000)
    parser.add_argument("--groups", type=int, default=1)
    parser.add_argument("--redis", action="store_true")
    options = parser.parse_intermixed_args()
    if options.names and (options.part != "clients" or set(options.names) - set(clients.PROGRAMS)):
        parser.error(f"only clients takes names, which are {', '.join(clients.PROGRAMS)}")
    if options.redis and options.part == "upgrade":
        parser.error("upgrade needs Troupe's nodes")
    return options


def main():
    options = parse()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    everything = [part for part in PARTS if not (options.redis and part == "upgrade")]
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
