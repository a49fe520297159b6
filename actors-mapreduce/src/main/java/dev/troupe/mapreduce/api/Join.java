package dev.troupe.mapreduce.api;

import java.util.List;

/**
 * Joins two tables; see {@link JobBuilder#join}. Each reduce task makes one object, with the
 * constructor that has no parameters.
 *
 * @param <L> the record of the job's first input
 * @param <R> the record of its second input
 * @param <O> the rows of the result
 */
public interface Join<L, R, O> {

  /** Takes the rows of the result. */
  interface Output<O> extends Context<O, Nothing> {
    void emit(O row);
  }

  /**
   * Called for each key that either table has, so one side may be empty. As in SQL, a row whose key
   * is missing matches no other row; it gets a call of its own.
   *
   * @param left read from the disk, so there may be any number, and you can iterate only once
   * @param right held in memory
   */
  void join(Iterable<L> left, List<R> right, Output<O> out) throws Exception;
}
