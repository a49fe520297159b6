/**
 * The events of the operation log, the values in messages, and the conversations beyond the paper.
 * Those of the paper are in {@code GfsMessage}.
 */
package dev.troupe.gfs.protocol;
