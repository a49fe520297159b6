/** The conversations beyond the paper. Those of the paper are in {@code GfsMessage}. */
package dev.troupe.gfs.protocol;
