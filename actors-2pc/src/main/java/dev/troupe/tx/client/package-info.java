/**
 * The client's side of a transaction. Begin at {@code Attempt}; {@code TxClient} repeats its
 * requests.
 */
package dev.troupe.tx.client;
