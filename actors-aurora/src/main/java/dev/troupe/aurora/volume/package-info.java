/**
 * The replicated volume of "Amazon Aurora: Design Considerations for High Throughput Cloud-Native
 * Relational Databases" (Verbitski et al., SIGMOD 2017; cited by section) and "Amazon Aurora: On
 * Avoiding Distributed Consensus for I/Os, Commits, and Membership Changes" (SIGMOD 2018; cited as
 * 2018 with a section). It stores pages, and knows no SQL.
 *
 * <p>Begin with {@link dev.troupe.aurora.volume.Volume}, which the engine calls. The participants
 * are in the packages {@code instance}, {@code storage} and {@code manager}.
 */
package dev.troupe.aurora.volume;
