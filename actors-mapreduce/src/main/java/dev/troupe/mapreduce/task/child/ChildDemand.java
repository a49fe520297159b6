package dev.troupe.mapreduce.task.child;

import java.util.Optional;

/**
 * The kind of JVM that a task needs.
 *
 * @param user the owner of its job, whose tasks run in a sandbox; empty for an administrator's
 */
record ChildDemand(int heapMegabytes, Optional<String> user, boolean network) {}
