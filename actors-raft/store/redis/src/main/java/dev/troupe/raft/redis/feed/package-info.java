/**
 * A node's blocked clients and subscribers. They are in no log: the node reads each group's feed of
 * messages and hints, and a blocked client proposes an ordinary pop once a read has shown an
 * element. So idle workers write nothing, and a node needs no member.
 */
package dev.troupe.raft.redis.feed;
