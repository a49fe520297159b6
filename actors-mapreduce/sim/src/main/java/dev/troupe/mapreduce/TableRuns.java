package dev.troupe.mapreduce;

import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;

/**
 * Lets jobs append to one table, replace its days, rewrite it and copy it, several at once and
 * while things go wrong. A reader lists the table all the time.
 */
final class TableRuns {

  private static final Duration FAULTS = Duration.ofSeconds(4);
  private static final Duration RUN_EVERY = Duration.ofMillis(450);
  private static final Duration READ_EVERY = Duration.ofMillis(30);
  private static final Duration LAST_RUN = Duration.ofMinutes(2);

  private static final List<TableRun.Kind> KINDS =
      Stream.concat(
              Stream.of(TableRun.Kind.values()),
              Stream.of(TableRun.Kind.APPEND, TableRun.Kind.APPEND, TableRun.Kind.REPLACE_DAYS))
          .toList();

  private final MapReduceWorld world;
  private final Sim sim;
  private final List<String> nodes;
  private final WorkerDamage damage;
  private final TableJudge judge;
  private final List<RunOwner> owners = new ArrayList<>();
  private final List<TableRun> keyed = new ArrayList<>();
  private boolean reads;
  private long listings;
  private long conflicts;

  /**
   * Makes the table.
   *
   * @param nodes of the owners
   */
  TableRuns(MapReduceWorld world, List<String> nodes, WorkerDamage damage) {
    this.world = world;
    this.sim = world.sim;
    this.nodes = nodes;
    this.damage = damage;
    this.judge = new TableJudge(world.store, sim);
  }

  /** Returns when all runs have ended. */
  Counts play() {
    List<Cancellable> lookers =
        List.of(
            sim.every(RunOwner.ASK_EVERY, () -> owners.forEach(RunOwner::ask)),
            sim.every(READ_EVERY, this::read));
    UsualFaults faults = UsualFaults.begin(sim);
    List<Cancellable> events =
        List.of(
            sim.events("table-runs", RUN_EVERY, this::submit),
            sim.events("table-disks", Duration.ofMillis(700), damage::strike));
    sim.runFor(FAULTS);
    events.forEach(Cancellable::cancel);
    faults.stop();
    world.trouble.heal();
    sim.runUntil(
        "every run on the table ends", () -> owners.stream().allMatch(RunOwner::isDone), LAST_RUN);
    lookers.forEach(Cancellable::cancel);
    return Counts.NONE
        .with("appends to a table", judge.commits(WriteMode.APPEND))
        .with(
            "replacements in a table",
            judge.commits(WriteMode.REPLACE_FOLDERS) + judge.commits(WriteMode.REPLACE_ALL))
        .with("runs refused for a conflict", conflicts)
        .with("listings of a changing table", listings);
  }

  private void submit() {
    RandomGenerator random = sim.random();
    String id = "run" + owners.size();
    TableRun run = TableRun.draw(id, KINDS.get(random.nextInt(KINDS.size())), world.store, random);
    sim.trace("TABLE " + id + " " + run.kind());
    want(run, random.nextInt(8) == 0);
    if (!run.key().isEmpty()) {
      want(run.again("run" + owners.size()), false);
      keyed.add(run);
    } else if (!keyed.isEmpty() && random.nextBoolean()) {
      want(keyed.get(random.nextInt(keyed.size())).again("run" + owners.size()), false);
    }
  }

  private void want(TableRun run, boolean kills) {
    judge.expect(run);
    SimNode node = sim.node(nodes.get(owners.size() % nodes.size()));
    int since = judge.version();
    owners.add(
        new RunOwner(
                sim,
                node,
                run.id(),
                run.spec(),
                job -> kills && sim.random().nextInt(4) == 0,
                status -> {
                  conflicts += TableJudge.isConflict(run, status.error()) ? 1 : 0;
                  judge.ended(status, since);
                })
            .refusableBy(why -> judge.isOutdated(run, why)));
  }

  private void read() {
    if (reads) {
      return;
    }
    reads = true;
    int since = judge.version();
    new SimulatedJobFiles(
            sim, world.store, world.trouble, sim.random(), Runnable::run, Runnable::run, null)
        .listing(List.of(TableRun.TABLE))
        .whenComplete(
            (listing, failure) -> {
              reads = false;
              if (failure == null) {
                listings += judge.version() > since ? 1 : 0;
                judge.listed(since, listing);
              } else if (JobFilesException.isLasting(failure)) {
                sim.found(Rule.ONE_VERSION, JobFilesException.text(failure));
              }
            });
  }
}
