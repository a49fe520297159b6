"""Starts the servers, runs the seeds and gives the verdict. `run` starts this."""
import argparse
import signal
import sys
from contextlib import nullcontext

import servers
from pair import Pair
from replies import Difference, Judge
from report import Report
from values import KEYS
from workload import Workload

AUDIT_EVERY_BATCHES = 10


def run_seed(seed, options, ports, judge, report):
    """Returns how many commands it has drawn."""
    protocol = 2 if seed % 2 else 3
    workload = Workload(seed, options.groups)
    pair = Pair(*ports, protocol, judge)
    drawn = batches = 0
    while drawn < options.commands:
        steps, size = [], workload.batch_size()
        while len(steps) < size:
            steps += workload.next_steps()
        drawn += len(steps)
        batches += 1
        try:
            pair.run(steps)
            if batches % AUDIT_EVERY_BATCHES == 0 or drawn >= options.commands:
                pair.audit(KEYS)
        except Difference as difference:
            report.difference(seed, protocol, difference, pair)
            pair.abandon()
            pair = Pair(*ports, protocol, judge)
    pair.close()
    return drawn


def main():
    parser = argparse.ArgumentParser(prog="scripts/trial redis-differential")
    defaults = {"seeds": 10, "first-seed": 1, "commands": 5000, "groups": 1, "base-port": 27600, "port": None}
    for name, default in defaults.items():
        parser.add_argument(f"--{name}", type=int, default=default, metavar="N")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    sys.stdout.reconfigure(line_buffering=True)

    judge, report = Judge(), Report()
    store = nullcontext(options.port) if options.port else servers.store(options.base_port, options.groups)
    with servers.redis(options.base_port + 99) as redis_port, store as store_port:
        seeds = range(options.first_seed, options.first_seed + options.seeds)
        commands = sum(run_seed(seed, options, (store_port, redis_port), judge, report) for seed in seeds)
    report.summary(commands, judge)
    return 1 if report.kinds else 0


if __name__ == "__main__":
    sys.exit(main())
