/**
 * The master (§2.3). {@code BatchQueue} gathers messages, {@code MasterActor} logs a batch at a
 * time, and {@code ActiveMaster} hands each message to the part for its conversation. The packages
 * below hold the {@code metadata}, the operation {@code log}, and the care of {@code chunks}.
 */
package dev.troupe.gfs.master;
