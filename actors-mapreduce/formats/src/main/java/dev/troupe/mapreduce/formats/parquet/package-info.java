/** Reads and writes Parquet. Nested values follow Dremel (Melnik et al., VLDB 2010, §4). */
package dev.troupe.mapreduce.formats.parquet;
