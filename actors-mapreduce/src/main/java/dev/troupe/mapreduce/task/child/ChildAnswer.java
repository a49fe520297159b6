package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.ReduceResult;
import java.util.Optional;

/**
 * How a task has ended: one of the three is there, or none if its job needs a new JVM. The answer
 * to an order to unload has a fault that names what the job has left, or is empty.
 */
record ChildAnswer(Optional<MapResult> map, Optional<ReduceResult> reduce, Optional<Fault> fault) {

  static final ChildAnswer NEEDS_NEW_JVM =
      new ChildAnswer(Optional.empty(), Optional.empty(), Optional.empty());

  static ChildAnswer unloaded(Optional<String> left) {
    return new ChildAnswer(
        Optional.empty(), Optional.empty(), left.map(text -> Fault.of(Fault.Kind.BAD_JOB, text)));
  }

  static ChildAnswer of(MapResult result) {
    return new ChildAnswer(Optional.of(result), Optional.empty(), Optional.empty());
  }

  static ChildAnswer of(ReduceResult result) {
    return new ChildAnswer(Optional.empty(), Optional.of(result), Optional.empty());
  }

  static ChildAnswer of(Fault fault) {
    return new ChildAnswer(Optional.empty(), Optional.empty(), Optional.of(fault));
  }
}
