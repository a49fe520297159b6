/** Tells two versions of a job's classes on an application's class path apart. */
package dev.troupe.mapreduce.task.version;
