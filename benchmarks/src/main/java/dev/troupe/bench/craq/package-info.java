/** {@code ./troupe bench craq}: the chains beside memcached and beside the Raft store. */
package dev.troupe.bench.craq;
