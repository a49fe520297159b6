/**
 * Puts a run's output into a table that may exist already. {@link
 * dev.troupe.mapreduce.commit.TableCommit} notes the table's state before any task runs. The output
 * then comes together in the run's own folder, and one step of the GFS master brings it in, if a
 * {@link dev.troupe.mapreduce.commit.TableCommitter} finds no conflict with what others have
 * written meanwhile.
 */
package dev.troupe.mapreduce.commit;
