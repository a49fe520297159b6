"""Runs the parts that `run` describes. A failed check does not stop the others."""
import os
import signal
import sys
import tempfile
import traceback

import clients
import differential
import faults
import jobs
import limits
import nodes

# Each kind of cluster starts once for all of its parts.
PLAN = {
    nodes.one: {
        "clients": clients.ALL,
        "jobs": [jobs.word_count, jobs.join],
        "differential": [differential.beside_seaweedfs],
    },
    nodes.secured: {"tls": [*clients.ALL, clients.strangers]},
    nodes.impatient: {"large": [limits.large_upload], "stalled": [limits.stalled_clients]},
    nodes.capped: {"full": [limits.full_disk]},
    nodes.three: {"races": [faults.races], "frozen": [faults.frozen_master], "kill": [faults.killed_node]},
}


def passes(part, check, cluster):
    try:
        print(f"ok {part}, {check.__name__}: {check(cluster)}")
        return True
    except Exception:
        print(f"FAILED {part}, {check.__name__}: {traceback.format_exc(limit=4, chain=False)}")
        return False


def main():
    known = [part for parts in PLAN.values() for part in parts]
    wanted = sys.argv[1:] or known
    if set(wanted) - set(known):
        sys.exit("the parts are: " + " ".join(known))
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    results = []
    for start, parts in PLAN.items():
        checks = [(part, check) for part in parts if part in wanted for check in parts[part]]
        if not checks:
            continue
        with tempfile.TemporaryDirectory() as work:
            os.chdir(work)
            try:
                with start() as cluster:
                    results += [passes(part, check, cluster) for part, check in checks]
            except Exception:
                print(f"FAILED to start or stop the nodes: {traceback.format_exc()}")
                results.append(False)
            nodes.keep_logs(start.__name__)
    print(f"{sum(results)} of {len(results)} checks pass; the logs are in {nodes.LOGS}")
    sys.exit(0 if all(results) else 1)


main()
