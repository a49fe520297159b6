/**
 * Child JVMs, in which the classes of a job run: apart from the node, so that nothing they do harms
 * it.
 *
 * <p>{@link dev.troupe.mapreduce.task.child.ProcessTaskRunner} is the side of the node, {@code
 * ChildMain} that of the child. They talk over a Unix domain socket, and the child tells its
 * progress through a small file that both have in memory. The child's standard output and error are
 * the log of its attempt.
 */
package dev.troupe.mapreduce.task.child;
