/** Makes the values that a mapper takes of the rows of a table, whatever its format. */
package dev.troupe.mapreduce.task.rows;
