/** Reads the input of jobs and commits their output, for registry, coordinators and workers. */
package dev.troupe.mapreduce.storage;
