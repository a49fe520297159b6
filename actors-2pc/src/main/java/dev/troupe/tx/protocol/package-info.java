/** The sites' messages and events. Begin at {@code TxMessage} and {@code TxEvent}. */
package dev.troupe.tx.protocol;
