/**
 * What the sites say to each other, and what they journal. Begin at {@code TxMessage} and {@code
 * TxEvent}.
 */
package dev.troupe.tx.protocol;
