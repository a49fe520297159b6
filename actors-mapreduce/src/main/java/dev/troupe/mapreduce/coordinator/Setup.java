package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The job and the surroundings with which a coordinator starts.
 *
 * @param number of the coordinator; it names its journal, which its next job uses again
 * @param job the job's id
 * @param splits one for each map task
 * @param acceptedMillis time of day at which the job was accepted
 * @param registry is told regularly how the job stands, the last time again and again
 * @param attempts is told of each attempt that begins or ends
 * @param declined is told of offered slots that the job cannot use
 */
public record Setup(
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
    AttemptListener attempts,
    Consumer<Offer> declined) {}
