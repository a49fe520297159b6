/**
 * Any program as mapper, combiner or reducer, over standard input and output, with the conventions
 * of Hadoop Streaming. Start with {@link dev.troupe.mapreduce.streaming.StreamingJob}; {@code
 * Program} runs one process.
 */
package dev.troupe.mapreduce.streaming;
