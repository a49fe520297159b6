/**
 * Raft: a group of members that agree on one log. Applications begin at {@link
 * dev.troupe.raft.Raft}.
 *
 * <p>Cited as <i>§</i>, <i>Figure</i>: Diego Ongaro and John Ousterhout, "In Search of an
 * Understandable Consensus Algorithm (Extended Version)", 2014; as <i>thesis</i>: Diego Ongaro,
 * "Consensus: Bridging Theory and Practice", 2014.
 *
 * <p>Read the packages in this order: {@code protocol} has the messages, {@code log} the persistent
 * state, {@code rules} the decisions, and {@code role} the states of Figure 4. The states share a
 * {@code member}, and the {@code leader} has parts of its own. {@code apply} owns the state
 * machine, and {@code client} is the other end (§8).
 *
 * <p>Beyond Figure 2: pre-votes (thesis 9.6), a leader without a majority steps down (thesis 6.2),
 * a member that hears a leader refuses votes (thesis 4.2.3), the leader writes to its disk while it
 * replicates (thesis 10.2.1), pipelining with bounded windows, snapshots that are resumed, log
 * time.
 */
package dev.troupe.raft;
