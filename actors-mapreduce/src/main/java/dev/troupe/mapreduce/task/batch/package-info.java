/** Holds a table's rows by columns, a few hundred at a time, and makes records of them. */
package dev.troupe.mapreduce.task.batch;
