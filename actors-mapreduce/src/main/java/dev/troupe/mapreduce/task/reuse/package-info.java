/**
 * Lets one child JVM serve job after job. It loads a job, unloads it again, and shows that nothing
 * of the job is left. All of this runs inside the child.
 */
package dev.troupe.mapreduce.task.reuse;
