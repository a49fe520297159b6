/**
 * Decides whether a command repeats work whose result is still there. A run is skipped only if its
 * {@link dev.troupe.mapreduce.key.InputDigest} is that of the {@link
 * dev.troupe.mapreduce.key.EarlierRun}, and the table still has that run's rows.
 */
package dev.troupe.mapreduce.key;
