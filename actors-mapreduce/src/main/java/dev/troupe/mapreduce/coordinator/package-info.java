/**
 * The master of one job (§3.2): it schedules the tasks, and tells reduce tasks where map output is.
 * Read {@code Rules}, {@code JobState} and {@code Coordinator}, then {@code Scheduler}.
 */
package dev.troupe.mapreduce.coordinator;
