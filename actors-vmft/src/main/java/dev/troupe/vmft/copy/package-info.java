/**
 * The two copies of a guest (§2). Begin at {@code CopyState}, and then read {@code Primary} and
 * {@code Backup}.
 */
package dev.troupe.vmft.copy;
