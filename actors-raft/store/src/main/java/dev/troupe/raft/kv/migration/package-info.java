/**
 * How the store replays the log entries of earlier releases. An entry must do on every member, and
 * at every replay, what it did when it was first applied. So old entries are not converted.
 */
package dev.troupe.raft.kv.migration;
