package dev.troupe.mapreduce.share;

/**
 * One job's part of a worker's free slots. It holds until the next offer for that worker.
 *
 * @param report the number of the worker's report that it rests on
 * @param jobs how many jobs run
 * @param reserved whether the other jobs keep off these slots until this one declines them
 */
public record Offer(String job, String node, long report, int slots, int jobs, boolean reserved) {}
