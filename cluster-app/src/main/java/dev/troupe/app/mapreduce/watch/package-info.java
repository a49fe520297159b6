/**
 * The session of {@code mr run --watch}. The command's own JVM follows the source and compiles it
 * ({@code Session}). A second JVM runs each version and keeps the connection ({@code Runner}), so
 * that a program which exits, hangs or spoils its JVM costs only that one.
 */
package dev.troupe.app.mapreduce.watch;
