package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.chain.RegisteredChain;
import java.util.List;
import java.util.Map;

/**
 * The registry's state, as it is saved so that older events can go.
 *
 * @param fingerprints of the ended jobs, by id, as far as they are known
 * @param keys of the jobs that are done, by id
 * @param inputs the digests of those jobs' inputs, as far as they are known
 */
@Growing
public record RegistrySnapshot(
    List<RegisteredJob> jobs,
    List<JobStatus> ended,
    Map<String, Long> fingerprints,
    List<RegisteredChain> chains,
    Map<String, JobKey> keys,
    Map<String, Long> inputs)
    implements KryoMessage {}
