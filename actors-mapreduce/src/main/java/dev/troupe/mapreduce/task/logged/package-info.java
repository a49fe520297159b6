/**
 * Reads tables whose log says which files belong to them. The planner asks a {@link
 * dev.troupe.mapreduce.task.logged.LogReader} for one version, and tells the tasks each file's
 * columns and partition values.
 */
package dev.troupe.mapreduce.task.logged;
