package dev.troupe.mapreduce.task.batch;

import java.util.List;

/**
 * Does a mapper's work on the columns of a batch, so that fewer of its rows become records. It
 * leaves a batch alone unless all its values fit, so a bad row is reported as without it.
 */
public interface Sieve {

  /** Moves the rows that must become records to the front, and returns their number. */
  int retain(List<ComponentColumn> components, int[] rows, int count);

  /** How many rows of all batches it has taken away. */
  long dropped();
}
