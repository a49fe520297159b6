/**
 * Delta Lake (Armbrust et al., VLDB 2020), by the "Delta Transaction Log Protocol", whose sections
 * the comments name. A {@code LogSegment} has the files of the log that make a version, and a
 * {@code Snapshot} replays them. {@code Features} refuses what we do not honour. {@code
 * CommitRules} decides on the next entry, and a {@code Transaction} brings it in. {@code
 * RunHistory} tells what has become of the rows of a run with a key.
 */
package dev.troupe.mapreduce.delta;
