"""Counts the acknowledged jobs that a failover loses or doubles, in the store and in Redis with a replica."""
import os
import signal
import time
from contextlib import contextmanager

from checks import attempt, check, wait_for
from load import Consumers, Producers
from servers import Cluster, end, pid_at, real_redis
from wire import HOST, Connection, call, info

JOBS = 100_000
KILLS = 3
STALL_SECONDS = 1
STALL = f"a stall of {STALL_SECONDS} s and a kill"


def numbers_in(port, key):
    def read():
        with Connection(port) as connection:
            return [[int(job) for job in connection.whole_list(key)]]

    return wait_for(f"the list {key}", read)[0]


def surplus(numbers):
    return len(numbers) - len(set(numbers))


def tally(producers, port):
    """Returns whether all is well, and the figures."""
    stored = numbers_in(port, producers.key)
    lost = len(set(producers.acknowledged) - set(stored))
    unwanted = len(producers.refused.intersection(stored))
    return not (lost or surplus(stored) or unwanted), (
        f"{len(producers.acknowledged)} acknowledged, {lost} lost, {surplus(stored)} doubled, "
        f"{unwanted} refused but stored; errors: {producers.error_counts()}")


def drain(ports, producers, meanwhile):
    source, target = producers.key, f"{producers.key}-taken"
    with Consumers(ports, source, target) as consumers:
        meanwhile(consumers)
        consumers.reach(0)
        consumers.wait_for("an empty queue", lambda: time.sleep(0.2) or call(ports[0], "LLEN", source) == 0)
    moved, received = numbers_in(ports[0], target), consumers.acknowledged
    lost = len({*producers.acknowledged, *received} - set(moved))
    return not (lost or surplus(moved) or surplus(received)), (
        f"{len(moved)} moved, {len(received)} received, {lost} lost, {surplus(moved)} doubled, "
        f"{surplus(received)} received twice; errors: {consumers.error_counts()}")


def kill_leaders(cluster, load):
    """Each kill comes at full speed, a third into its share of the jobs."""
    share = JOBS // KILLS
    for kill in range(KILLS):
        leader = pid_at(cluster.leader())
        load.reach(kill * share + share // 3, limit=(kill + 1) * share)
        end([leader])
        cluster.start_missing()


def kill_under_load(producers, victim, stalled=None):
    """Only the stalled server's process stands still. What the kernel has taken for it still arrives."""
    producers.reach(JOBS // 5)
    if stalled:
        os.kill(stalled, signal.SIGSTOP)
    try:
        time.sleep(STALL_SECONDS if stalled else 0)
        end([victim])
    finally:
        if stalled:
            os.kill(stalled, signal.SIGCONT)


def push_the_rest(producers):
    """Some in any case, to show that the new leader takes jobs."""
    goal = max(JOBS, len(producers.acknowledged) + 1000)
    producers.reach(goal, limit=goal)


def in_the_store(options):
    with Cluster(options) as cluster:
        with Producers(cluster.ports, "jobs") as producers:
            kill_leaders(cluster, producers)
            push_the_rest(producers)
        passed, figures = tally(producers, cluster.ports[0])
        check(passed, f"store, LPUSH through {KILLS} kills: {figures}")
        passed, figures = drain(cluster.ports, producers, lambda consumers: kill_leaders(cluster, consumers))
        check(passed, f"store, BLMOVE through {KILLS} kills: {figures}")
        call(cluster.ports[0], "FLUSHALL")

        leader = cluster.leader()
        follower = next(port for port in cluster.ports if port != leader)
        with Producers(cluster.ports, "jobs") as producers:
            kill_under_load(producers, pid_at(leader), pid_at(follower))
            push_the_rest(producers)
        passed, figures = tally(producers, follower)
        check(passed, f"store, LPUSH through {STALL}: {figures}")


@contextmanager
def master_and_replica(base_port):
    with real_redis(base_port + 10) as master, real_redis(base_port + 20, "--replicaof", HOST, master) as replica:
        wait_for("the replica", lambda: call(master, "SET", "ready", 1) and call(replica, "GET", "ready"))
        yield master, replica


def in_redis(options, stall):
    """Redis does not promise to keep these jobs, so its figures fail no check."""
    with master_and_replica(options.base_port) as (master, replica):
        with Producers([master], "jobs") as producers:
            kill_under_load(producers, pid_at(master), pid_at(replica) if stall else None)
            # The replica first reads all that was on its way.
            wait_for("the link's end", lambda: info(replica, "replication")["master_link_status"] == "down")
            call(replica, "REPLICAOF", "NO", "ONE")
            producers.ports = [replica]
            push_the_rest(producers)
        print(f"beside Redis, LPUSH through {STALL if stall else 'a kill'}: {tally(producers, replica)[1]}")
        if not stall:
            print(f"beside Redis, BLMOVE afterwards: {drain([replica], producers, lambda _: None)[1]}")


def run(options):
    if not options.redis:
        with attempt("store"):
            in_the_store(options)
    for stall in (False, True):
        in_redis(options, stall)
