/**
 * Looks after a table that exists, as the commands of {@code troupe table} do. {@link
 * dev.troupe.mapreduce.upkeep.Tables} reads only logs and footers. A {@link
 * dev.troupe.mapreduce.upkeep.TableChange} has jobs rewrite some files, and commits them as an
 * append that takes the old files away.
 */
package dev.troupe.mapreduce.upkeep;
