/**
 * Knows what earlier releases have stored of their jobs, and what the clients of 0.6 add to a
 * submission. The registry converts a job as it reads it, so the other packages see one form.
 */
package dev.troupe.mapreduce.migration;
