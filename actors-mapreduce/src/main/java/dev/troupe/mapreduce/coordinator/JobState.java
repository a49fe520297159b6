package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfCoordinator;

/**
 * The phase of a job at its {@link Coordinator}, which handles commands by it (§3.1, §3.3). The
 * phase is not stored: it follows from the journalled tasks, as {@link #of} says.
 */
abstract sealed class JobState {
  final State progress;

  /** What users see of it. */
  final JobPhase phase;

  private JobState(State progress, JobPhase phase) {
    this.progress = progress;
    this.phase = phase;
  }

  final JobState after(OfCoordinator event, Setup setup) {
    return of(progress.apply(event), setup);
  }

  static JobState of(State progress, Setup setup) {
    if (!progress.job().equals(setup.job())) {
      return new Idle(progress);
    }
    if (progress.end() != null) {
      return progress.end().error().isEmpty() ? new Done(progress) : new Failed(progress);
    }
    boolean mapped = progress.maps().size() >= setup.splits().size();
    if (setup.spec().isMapOnly()) {
      return mapped ? new Committing(progress, JobPhase.MAPPING) : new Mapping(progress);
    }
    // Reduce tasks may have read output that a restarted worker offered and no journal has counted.
    boolean counted = progress.countedMaps() >= setup.splits().size();
    if (counted && progress.reduces().size() == setup.spec().reducers()) {
      return new Committing(progress, mapped ? JobPhase.REDUCING : JobPhase.MAPPING);
    }
    return mapped ? new Reducing(progress) : new Mapping(progress);
  }

  /** The coordinator's journal is empty, or still has an earlier job. */
  static final class Idle extends JobState {
    private Idle(State progress) {
      super(progress, JobPhase.WAITING);
    }
  }

  /** The coordinator follows the workers' reports. */
  abstract static sealed class Running extends JobState {
    private Running(State progress, JobPhase phase) {
      super(progress, phase);
    }
  }

  /** Some map task has no output yet, or has lost it. Reduce tasks fetch what is there. */
  static final class Mapping extends Running {
    private Mapping(State progress) {
      super(progress, JobPhase.MAPPING);
    }
  }

  /** All map output is there, and the coordinator gives out reduce tasks. */
  static final class Reducing extends Running {
    private Reducing(State progress) {
      super(progress, JobPhase.REDUCING);
    }
  }

  /** All parts are written, and the coordinator renames their folder to the job's output. */
  static final class Committing extends Running {
    private Committing(State progress, JobPhase phase) {
      super(progress, phase);
    }
  }

  /** The coordinator repeats the result until the registry stops it. */
  abstract static sealed class Ended extends JobState {
    private Ended(State progress, JobPhase phase) {
      super(progress, phase);
    }
  }

  /** The output folder is there, and whole. */
  static final class Done extends Ended {
    private Done(State progress) {
      super(progress, JobPhase.DONE);
    }
  }

  /** The job has no output folder. */
  static final class Failed extends Ended {
    private Failed(State progress) {
      super(progress, JobPhase.FAILED);
    }
  }
}
