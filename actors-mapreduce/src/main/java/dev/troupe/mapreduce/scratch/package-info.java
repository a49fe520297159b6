/**
 * Keeps the local files of jobs within their room. A task's programs ask nobody before they write,
 * so a thread watches the disk: {@code ScratchGuard} on a worker, and {@code LocalGuard} in a local
 * run. {@code EvictionRules} decides which job gives way.
 */
package dev.troupe.mapreduce.scratch;
