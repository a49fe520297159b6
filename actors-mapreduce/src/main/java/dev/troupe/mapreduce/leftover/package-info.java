/** Frees the folders that killed commands have left in the file system. Nothing here is API. */
package dev.troupe.mapreduce.leftover;
