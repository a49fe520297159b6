package dev.troupe.mapreduce.task;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * How far an attempt is.
 *
 * @param done bytes of its input that it has behind it; a reduce task reads each byte at least once
 * @param total bytes that it has to read in all, as far as it knows
 * @param records of the input, or keys in a reduce task
 */
@InternalApi
public record TaskProgress(long done, long total, long records) implements KryoMessage {}
