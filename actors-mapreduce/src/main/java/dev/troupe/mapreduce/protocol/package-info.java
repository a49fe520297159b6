/** The participants' messages and events. Begin at {@code MapReduceMessage}. */
package dev.troupe.mapreduce.protocol;
