/**
 * Jobs of users who are no administrators. A job's id names its owner, so every participant knows
 * it, and no parameter can change it. Such a job reaches GFS with its owner's rights, and its code
 * runs in a {@link dev.troupe.mapreduce.task.sandbox sandbox}.
 */
package dev.troupe.mapreduce.owner;
