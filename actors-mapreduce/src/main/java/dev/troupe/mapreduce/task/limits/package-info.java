/**
 * Limits on the memory and the processes of tasks, so that none can take its node down.
 *
 * <p>Each child JVM with its programs is a {@link dev.troupe.mapreduce.task.limits.Container}, as
 * in YARN. {@link dev.troupe.mapreduce.task.limits.Containers} measures them, and {@code
 * LimitRules} decide which one ends. The kernel's own limits, of cgroups or else rlimits, hold
 * between two measurements.
 */
package dev.troupe.mapreduce.task.limits;
