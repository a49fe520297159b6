/** Generates the code that makes a user's records and takes them apart. */
package dev.troupe.mapreduce.task.generated;
