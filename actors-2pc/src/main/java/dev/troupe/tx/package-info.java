/**
 * Distributed transactions: two-phase commit with presumed abort (Mohan, Lindsay and Obermarck,
 * 1986), over strict two-phase locking or optimistic control. §12.n are the lectures of MIT's
 * 6.824. Snapshots take their timestamps as in Percolator (Peng and Dabek, 2010).
 *
 * <p>Read the package {@code protocol} first, then {@code coordinator} and {@code participant}.
 * Applications begin at {@link dev.troupe.tx.Transactions}.
 */
package dev.troupe.tx;
