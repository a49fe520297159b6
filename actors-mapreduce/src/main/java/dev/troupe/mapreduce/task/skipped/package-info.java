/**
 * Keeps the records that a job leaves out (§4.6). An attempt lists them in a local file, and its
 * worker saves that file where the job's owner can read it.
 */
package dev.troupe.mapreduce.task.skipped;
