/**
 * Shows the beginning of a table or a text, for {@code gfs head}, {@code mr run} and the page.
 *
 * <p>A node never parses a user's table. A few bytes of Parquet can unpack to gigabytes, and a node
 * ends when its heap is full. So {@code TableReaders} starts a small JVM for each table, and hands
 * it the names and bytes that the user may read.
 */
package dev.troupe.app.preview;
