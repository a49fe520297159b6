/** Values in the format of Redis' DUMP and RESTORE, so that they can move in both directions. */
package dev.troupe.raft.kv.dump;
