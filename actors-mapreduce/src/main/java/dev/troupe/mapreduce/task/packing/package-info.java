/** Compressed input and output. A task over plain files loads none of the libraries. */
package dev.troupe.mapreduce.task.packing;
