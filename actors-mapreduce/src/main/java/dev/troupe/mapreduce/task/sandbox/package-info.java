/**
 * Runs the child JVMs of users' jobs under bubblewrap. {@code SystemView} chooses the programs that
 * they see, and {@link dev.troupe.mapreduce.task.sandbox.Sandbox} hands each task its files. The
 * node follows no path that a task could have changed.
 */
package dev.troupe.mapreduce.task.sandbox;
