/**
 * Refuses a job before it starts, if its parameters or records do not fit its input. Begin at
 * {@code InputCheck}.
 */
package dev.troupe.mapreduce.task.check;
