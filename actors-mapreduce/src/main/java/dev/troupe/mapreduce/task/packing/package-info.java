/**
 * Compressed input and output. Only {@code Unpacker}, {@code Lz4Blocks} and {@code Packers} use the
 * libraries, so a task over plain files loads none of them.
 */
package dev.troupe.mapreduce.task.packing;
