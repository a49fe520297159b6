/**
 * What a Raft group gives a Pekko application: a journal that outlives its node ({@link
 * dev.troupe.replicated.RaftJournal}), one active actor ({@link
 * dev.troupe.replicated.RaftSingleton}) and a lease ({@link dev.troupe.replicated.RaftLease}).
 *
 * <p>In reading order: {@code GroupMessage} has all that the group is asked, {@code
 * machine.GroupMachine} answers it on every member, and {@link
 * dev.troupe.replicated.ReplicatedGroup} is a node's way there. Fencing tokens are the sequencers
 * of Burrows, "The Chubby lock service for loosely-coupled distributed systems" (OSDI 2006), §2.4.
 */
package dev.troupe.replicated;
