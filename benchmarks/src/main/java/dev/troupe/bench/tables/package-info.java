/**
 * The tables in Parquet that the benchmarks of MapReduce read, and the answers that they compare.
 * The four queries and their tables derive from the TPC-H specification, revision 3, and times are
 * not comparable with published results of TPC-H.
 */
package dev.troupe.bench.tables;
