/**
 * Frangipani's lock service (§6): sticky reader/writer locks under leases. {@code LockMessage} is
 * the protocol, {@code LockTable} the server's side of it and {@code LockState} the workstation's.
 * One server is active at a time, and {@code LockServerState} lists its states. Its journal has the
 * leases; the clerks tell a new server their locks.
 */
package dev.troupe.frangipani.lock;
