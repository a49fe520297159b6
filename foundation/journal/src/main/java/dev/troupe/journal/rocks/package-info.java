/** The tables in RocksDB, from which older events are read. Begin at {@code Tables}. */
package dev.troupe.journal.rocks;
