/**
 * Reads what Arrow, pandas and Spark note about columns in a file's metadata, beyond the types of
 * Parquet and Avro. Each note is honoured, or its column is refused.
 */
package dev.troupe.mapreduce.formats.metadata;
