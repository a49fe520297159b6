package dev.troupe.mapreduce.leftover;

import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.registry.RegistryState;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Deletes the folders of ended jobs and of killed commands. It runs in the registry's actor. */
public final class Cleaner<C> {

  /** Its messages to itself, which the registry hands back. */
  public sealed interface Step {}

  private enum Check implements Step {
    FOR_ENDED,
    FOR_ABANDONED
  }

  /** The folders' names; null if the file system has not told. */
  private record Found(List<String> names) implements Step {}

  /** When each folder has last changed; null if the file system has not told. */
  private record Swept(SortedMap<String, Long> changes) implements Step {}

  private final ActorContext<C> registry;
  private final TimerScheduler<C> timers;
  private final Function<Step, C> asCommand;
  private final JobFiles files;
  private final FolderSweep sweep;
  private final Duration againAfter;
  private final Predicate<String> isPlanning;

  /**
   * For one registry, whose commands are of the type {@code C}.
   *
   * @param isPlanning whether a job that the state does not have yet is being planned
   */
  public Cleaner(
      ActorContext<C> registry,
      TimerScheduler<C> timers,
      Function<Step, C> asCommand,
      MapReduceSettings settings,
      NodeClock clock,
      JobFiles files,
      Predicate<String> isPlanning) {
    this.registry = registry;
    this.timers = timers;
    this.asCommand = asCommand;
    this.files = files;
    this.sweep = new FolderSweep(files, clock, settings.limits().abandonedAfter());
    this.againAfter = settings.workerTimeout();
    this.isPlanning = isPlanning;
  }

  /** Looks for what ended jobs have left behind. */
  public void tidyUp() {
    registry.getSelf().tell(asCommand.apply(Check.FOR_ENDED));
  }

  /** Begins to look regularly for what killed commands have left behind. */
  public void sweepLater() {
    timers.startSingleTimer(asCommand.apply(Check.FOR_ABANDONED), FolderSweep.INTERVAL);
  }

  public void take(RegistryState state, Step step) {
    if (step instanceof Found found) {
      onFound(state, found);
    } else if (step instanceof Swept swept) {
      onSwept(state, swept);
    } else if (step == Check.FOR_ENDED) {
      registry.pipeToSelf(
          files.names(JobPaths.ROOT), (names, failure) -> asCommand.apply(new Found(names)));
    } else {
      registry.pipeToSelf(sweep.check(), (changes, failure) -> asCommand.apply(new Swept(changes)));
    }
  }

  /** Looks again until nothing is left: a worker may just have been saving something. */
  private void onFound(RegistryState state, Found found) {
    List<String> left =
        found.names() == null
            ? List.of()
            : found.names().stream()
                .filter(name -> state.ended(ChainJob.owner(name)).isPresent())
                .filter(name -> !state.needsFolder(name))
                .toList();
    left.forEach(job -> files.delete(JobPaths.folder(job)));
    if (found.names() == null || !left.isEmpty()) {
      registry.scheduleOnce(againAfter, registry.getSelf(), asCommand.apply(Check.FOR_ENDED));
    }
  }

  private void onSwept(RegistryState state, Swept swept) {
    sweepLater();
    if (swept.changes() == null) {
      sweep.watchAnew();
      return;
    }
    Predicate<String> inUse =
        isPlanning.or(state::needsFolder).or(name -> hasListsOfKnownJob(state, name));
    for (String name : sweep.abandoned(swept.changes(), inUse)) {
      registry.getLog().info("Deleting {}, which its command has abandoned", JobPaths.folder(name));
      files.delete(JobPaths.folder(name));
    }
  }

  private static boolean hasListsOfKnownJob(RegistryState state, String name) {
    return JobPaths.skippedBy(name)
        .map(job -> ChainJob.chainOf(job).orElse(job))
        .filter(job -> state.needsFolder(job) || state.ended(job).isPresent())
        .isPresent();
  }
}
