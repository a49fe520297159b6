/**
 * Transactions under the nemesis. The two worlds, {@code TxWorld} and {@code StoreWorld}, are in
 * the packages of what they play, as they watch its messages.
 */
package dev.troupe.tx.sim;
