package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.side.SideCopies;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What user code is given to work with. Each use has a subclass, so that the JIT compiler sees only
 * one way for the pairs of a mapper, and one for those of a combiner.
 */
abstract class TaskContext implements Context<Object, Object> {

  private final Parameters parameters;
  private final String file;
  private final Path folder;
  private final Map<String, Path> sideFiles = new ConcurrentHashMap<>();
  private final Tally tally;
  private final TaskStatus status;

  TaskContext(Parameters parameters, String file, Path folder, Tally tally, TaskStatus status) {
    this.folder = folder;
    this.parameters = parameters;
    this.file = file;
    this.tally = tally;
    this.status = status;
  }

  /** Takes a pair without nulls. */
  abstract void take(Object key, Object value);

  @Override
  public void emit(Object key, Object value) {
    take(
        Objects.requireNonNull(key, "the key is null"),
        Objects.requireNonNull(value, "the value is null"));
  }

  @Override
  public void count(String counter, long amount) {
    tally.add(counter, amount);
  }

  @Override
  public Parameters parameters() {
    return parameters;
  }

  @Override
  public String file() {
    return file;
  }

  @Override
  public Path sideFile(String name) {
    return sideFiles.computeIfAbsent(name, any -> SideCopies.fresh(parameters, name, folder));
  }

  @Override
  public void alive() {
    status.alive();
  }
}
