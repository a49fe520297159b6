/**
 * Reads the plain rows of CSV and JSON Lines straight from their bytes, into batches of columns. It
 * reports nothing: a row that is unusual or bad is left to the general readers.
 */
package dev.troupe.mapreduce.task.scan;
