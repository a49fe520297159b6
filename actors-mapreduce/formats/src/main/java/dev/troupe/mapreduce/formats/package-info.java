/**
 * Parquet and Avro for MapReduce's tables. The libraries supply metadata, schemas and encodings.
 * Their file readers are not used: Parquet's needs Hadoop and holds a whole row group in memory,
 * and Avro's takes a file that is cut short for a whole one.
 */
package dev.troupe.mapreduce.formats;
