/** An entity of Cluster Sharding as a participant. Begin at {@code EntityParticipant}. */
package dev.troupe.tx.entity;
