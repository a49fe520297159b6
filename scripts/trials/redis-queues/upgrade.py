"""Upgrades a store of the last release that had only strings, and restores that release's backup."""
import os
import signal
import time

from checks import attempt, check, wait_for
from contents import Value, compare, write
from servers import HERE, TROUPE, Cluster, end, output_of, pid_at
from wire import Refusal, call

RELEASE = "60466c04"
NEW_COMMANDS = [("HSET", "hash", "field", "value"), ("SELECT", 1)]
# Read before the trial changes its folder.
OLD_TROUPE = os.environ.get("OLD_TROUPE") and os.path.abspath(os.environ["OLD_TROUPE"])


def strings():
    tomorrow = int(time.time() * 1000) + 86_400_000
    return {(0, f"text-{n}"): Value("string", [str(n) * n], tomorrow + n if n % 2 else -1) for n in range(1000)}


def refusals(ports):
    """The error's code for each new command at each node, or None where it is accepted."""

    def refusal(port, command):
        try:
            call(port, *command)
            return None
        except Refusal as error:
            if error.passes:
                raise
            return error.code

    return wait_for("the nodes' answers", lambda: [refusal(p, command) for p in ports for command in NEW_COMMANDS])


def check_refused(cluster, when):
    codes = refusals(cluster.ports)
    check(all(codes), f"{when}: HSET and SELECT 1 are refused {sum(map(bool, codes))} of {len(codes)} times "
                      f"({', '.join(sorted(set(filter(None, codes))))})")


def replace(cluster, port):
    end([pid_at(port)], signal.SIGTERM)
    cluster.start_missing()


def use_new_commands(cluster, contents, when):
    wait_for("HSET and SELECT 1 at each node", lambda: not any(refusals(cluster.ports)), seconds=30)
    added = {(0, "hash"): Value("hash", [("field", "value")]), (1, "text-1"): Value("list", ["a", "b"])}
    write(cluster.ports[0], added)
    compare(cluster.ports[1], contents | added, f"{when}, with a hash and database 1")


def run(options):
    old = OLD_TROUPE or output_of(HERE.parents[1] / "build-release", RELEASE).strip() + "/troupe"
    contents = strings()
    with Cluster(options, launcher=old) as cluster:
        first, second, last = cluster.ports
        write(first, contents)
        cluster.troupe("backup", "store.bak")
        cluster.transfer(last)
        cluster.launcher = TROUPE
        replace(cluster, first)
        check_refused(cluster, "one node upgraded")
        replace(cluster, second)
        check_refused(cluster, "two nodes upgraded")
        cluster.transfer(first)
        check_refused(cluster, "an upgraded node leads")
        compare(first, contents, "before the last node")
        replace(cluster, last)
        with attempt("all nodes upgraded"):
            use_new_commands(cluster, contents, "all nodes upgraded")
    with Cluster(options, "restored") as cluster:
        cluster.troupe("restore", "store.bak")
        compare(cluster.ports[0], contents, "the release's backup restored")
        use_new_commands(cluster, contents, "the restored store")
