/**
 * The master (§2.3). Begin at {@code MasterNode}. Its states are {@code Standby}, {@code
 * Recovering} and {@code Active}. The {@code MasterActor} journals one batch at a time, and {@code
 * VolatileState} hands each message to its handler. The packages below hold the {@code metadata},
 * the operation {@code log}, and the management of {@code chunks}.
 */
package dev.troupe.gfs.master;
