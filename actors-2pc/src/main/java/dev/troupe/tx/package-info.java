/**
 * Distributed transactions: two-phase commit with presumed abort (Mohan, Lindsay and Obermarck,
 * 1986), over strict two-phase locking or optimistic control. §12.n are the lectures of MIT's
 * 6.824. Snapshots take their timestamps as in Percolator (Peng and Dabek, 2010).
 *
 * <p>Read {@code TxMessage} first, then {@code CoordinatorTransaction} and {@code
 * ParticipantTransaction}. Applications begin at {@link dev.troupe.tx.Transactions}.
 */
package dev.troupe.tx;
