package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * When and where the attempts of a job ran.
 *
 * @param takeovers the times of day at which a new coordinator went on with the job
 * @param cut whether attempts are left out, because the job has too many
 */
public record Timeline(String job, List<TimedAttempt> attempts, List<Long> takeovers, boolean cut)
    implements KryoMessage {}
