/** Reads CSV, and finds where a file of it may be split. Begin at {@code CsvRowReader}. */
package dev.troupe.mapreduce.task.input.csv;
