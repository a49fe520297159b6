package dev.troupe.mapreduce.task.limits;

/**
 * The limits of a node's tasks, as its status shows them.
 *
 * @param enforcedBy "cgroups", or what the node has in their place
 * @param whyNoCgroups empty if it has them
 */
public record LimitStatus(
    String enforcedBy,
    String whyNoCgroups,
    long memoryMegabytes,
    long memoryOfAllMegabytes,
    long processes,
    long processesOfAll,
    long heapMegabytes) {}
