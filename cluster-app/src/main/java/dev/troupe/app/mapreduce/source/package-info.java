/**
 * Compiles a job's source file, and keeps the result for as long as nothing that decides it
 * changes.
 */
package dev.troupe.app.mapreduce.source;
