/** Filters that a job declares, by which it skips files and row groups without reading them. */
package dev.troupe.mapreduce.task.filter;
