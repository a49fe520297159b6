/**
 * What the participants say to each other, and what they journal. Begin at {@code
 * MapReduceMessage}.
 */
package dev.troupe.mapreduce.protocol;
