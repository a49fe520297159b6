package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a coordinator is given.
 *
 * @param number of the coordinator; it names its journal, which its next job uses again
 * @param job the job's id
 * @param splits one for each map task
 * @param acceptedMillis time of day at which the job was accepted
 * @param registry is told regularly how the job stands, the last time again and again
 * @param attempts is told of each attempt that begins or ends
 */
record CoordinatorSetup(
    int number,
    String job,
    JobSpec spec,
    List<Split> splits,
    long acceptedMillis,
    MapReduceSettings settings,
    NodeClock clock,
    Network network,
    JobFiles files,
    ActorRef<JobStatus> registry,
    AttemptListener attempts) {}
