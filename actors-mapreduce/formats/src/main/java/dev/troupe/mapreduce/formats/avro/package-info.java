/** Reads Avro's container files. */
package dev.troupe.mapreduce.formats.avro;
