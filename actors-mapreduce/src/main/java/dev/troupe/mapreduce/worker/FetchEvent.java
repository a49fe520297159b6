package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptReport.MissingOutput;
import dev.troupe.mapreduce.task.ReduceTask.Segment;
import java.util.List;

/** The messages to a reduce task's attempt from the actor that fetches its input. */
sealed interface FetchEvent {

  /** So much has come, from 0 to 1. */
  record Progress(double part) implements FetchEvent {}

  /**
   * The outputs that cannot be got now; each time that they change.
   *
   * @param known as {@link AttemptReport#known}
   */
  record Missing(List<MissingOutput> outputs, long known) implements FetchEvent {}

  /**
   * All is here.
   *
   * @param segments in the order of the map tasks
   * @param attempts for each map task, whose output it is
   */
  record Complete(List<Segment> segments, int[] attempts) implements FetchEvent {}

  /** The local disk has failed. */
  record Broken(Throwable failure) implements FetchEvent {}
}
