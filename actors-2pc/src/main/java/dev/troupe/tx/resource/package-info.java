/**
 * The participant for a database or another resource. Begin at {@code ResourceTransaction}, which
 * has the states.
 */
package dev.troupe.tx.resource;
