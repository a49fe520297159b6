/**
 * A SQL database on a replicated log, by "Amazon Aurora: Design Considerations for High Throughput
 * Cloud-Native Relational Databases" (Verbitski et al., SIGMOD 2017).
 */
package dev.troupe.aurora;
