/**
 * Reads what Arrow, pandas and Spark note about columns in a file's metadata, beyond the types of
 * Parquet and Avro. Each note is honoured, or its column is refused. Files that are rewritten in
 * their table keep the notes of Arrow, pandas and GeoParquet.
 */
package dev.troupe.mapreduce.formats.metadata;
