/**
 * Runs tasks and serves their output (§3.1). Read {@code Worker}, {@code Slots} and {@code
 * TaskAttempt}, then {@code MapOutputs} and {@code OutputFetcher} for the shuffle.
 */
package dev.troupe.mapreduce.worker;
