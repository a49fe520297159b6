package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns the requests and the losses of drivers into the registry's events. */
public final class Chains {

  /**
   * The registry's work on a request.
   *
   * @param events are journaled before the answer
   * @param answer the id whose status the driver gets; empty if the driver is stale
   * @param step is submitted, and brings its own answer
   */
  public record Outcome(List<OfRegistry> events, Optional<String> answer, Optional<Submit> step) {}

  private final NodeClock clock;
  private final Network network;
  private final JobFiles files;
  private final JobStatuses standing;
  private final Drivers drivers;
  private final KnownWorkers workers;
  private final int places;

  public Chains(
      MapReduceSettings settings,
      NodeClock clock,
      Network network,
      JobFiles files,
      KnownWorkers workers,
      JobStatuses standing) {
    this.clock = clock;
    this.network = network;
    this.files = files;
    this.standing = standing;
    this.workers = workers;
    this.places = settings.limits().jobsAtOnce();
    this.drivers = new Drivers(clock, settings, workers);
  }

  /** Whether the request comes too early to be decided. */
  public boolean mustWait(FromDriver from) {
    return from.attempt() == ChainDriver.COMMAND && workers.areAwaited();
  }

  private Outcome onCommand(RegistryState state, FromDriver from) {
    RegisteredChain chain = state.chains().get(from.job());
    List<OfRegistry> events = List.of();
    if (chain == null) {
      drivers.forget(from.job()); // a lost command that is back has the whole timeout again
      // A registry of 0.6 would give such a chain a driver, and so run it a second time.
      if (workers.clusterVersion() >= 7) {
        events = CommandRules.open(state, from, files.owner(from.job()), clock.wallMillis());
      }
    } else if (chain.isOfCommand()) {
      DriverCall call = from.call();
      drivers.heard(chain, call);
      if (call.kind() == DriverCall.Kind.COMMIT) {
        events = List.of(CommandRules.driver(chain.id(), true));
      } else if (call.kind() == DriverCall.Kind.FAILED) {
        events = fail(state, chain, CommandRules.cut(call.why()));
      } else if (call.kind() == DriverCall.Kind.END) {
        events =
            call.result()
                .filter(CommandRules::isResult)
                .map(result -> end(state, chain, result))
                .orElse(events);
      }
    }
    boolean listed =
        !events.isEmpty() || state.isOfCommand(from.job()) || state.ended(from.job()).isPresent();
    return new Outcome(events, Optional.of(from.job()).filter(id -> listed), Optional.empty());
  }

  public Outcome onCall(RegistryState state, FromDriver from) {
    if (from.attempt() == ChainDriver.COMMAND) {
      return onCommand(state, from);
    }
    ChainRules.Decision decision = ChainRules.onCall(state, from);
    if (decision instanceof ChainRules.Stale) {
      return new Outcome(List.of(), Optional.empty(), Optional.empty());
    }
    RegisteredChain chain = state.chains().get(from.job());
    drivers.heard(chain, from.call());
    List<OfRegistry> events = List.of();
    if (decision instanceof ChainRules.Answer answer) {
      return new Outcome(events, Optional.of(answer.job()), Optional.empty());
    } else if (decision instanceof ChainRules.Begin step) {
      Optional<String> overShare =
          files.owner(chain.id()).flatMap(user -> ChainRules.overShare(state, chain.id(), user));
      if (overShare.isPresent()) {
        return new Outcome(fail(state, chain, overShare.get()), Optional.empty(), Optional.empty());
      }
      Submit submit = new Submit(from.replyTo(), from.id(), step.job(), step.spec());
      return new Outcome(events, Optional.empty(), Optional.of(submit));
    } else if (decision instanceof ChainRules.Fail failure) {
      return new Outcome(fail(state, chain, failure.why()), Optional.empty(), Optional.empty());
    } else if (decision instanceof ChainRules.Delete delete) {
      files.delete(delete.folder()); // at the latest it goes with the chain's folder
    } else if (decision instanceof ChainRules.Commit commit) {
      events = List.of(JobStarted.of(chain.id(), commit.driver()));
    } else if (decision instanceof ChainRules.End end) {
      events = end(state, chain, end.result());
    }
    return new Outcome(events, Optional.of(chain.id()), Optional.empty());
  }

  /** Does nothing once the chain commits, because its output may be in place. */
  public List<OfRegistry> kill(RegistryState state, RegisteredChain chain) {
    return chain.commits() ? List.of() : fail(state, chain, JobStatus.KILLED);
  }

  private List<OfRegistry> fail(RegistryState state, RegisteredChain chain, String why) {
    return end(state, chain, standing.of(state, chain).failed(why));
  }

  /** The step that runs ends with its chain. */
  private List<OfRegistry> end(RegistryState state, RegisteredChain chain, JobStatus result) {
    long now = clock.wallMillis();
    List<OfRegistry> events = new ArrayList<>();
    RegisteredJob step = state.jobs().get(ChainJob.stepId(chain.id(), chain.lastStep()));
    if (step != null) {
      events.addAll(JobStatuses.killing(step, now));
    }
    boolean doubtful = chain.commits() && result.phase() == JobPhase.FAILED;
    JobStatus told = doubtful ? result.failed(result.error() + CommandRules.IN_COMMIT) : result;
    events.add(new JobEnded(chain.id(), JobStatuses.ended(chain, told, now)));
    return events;
  }

  /** Gives a driver to each chain that has none or has lost its own, as far as there is space. */
  public List<OfRegistry> check(RegistryState state) {
    drivers.keepOnly(state.chains().keySet());
    Map<String, String> nodes = new TreeMap<>();
    List<RegisteredChain> needy = new ArrayList<>();
    List<OfRegistry> events = new ArrayList<>();
    for (RegisteredChain chain : state.chains().values()) {
      Optional<String> lostRight = files.owner(chain.id()).flatMap(OwnedJobRules::lostRight);
      if (lostRight.isPresent()) {
        events.addAll(fail(state, chain, lostRight.get()));
      } else if (chain.isOfCommand()) {
        if (CommandRules.isLost(state, chain, drivers.silence(chain))) {
          events.addAll(fail(state, chain, CommandRules.LOST));
        }
      } else if (drivers.needsDriver(chain)) {
        needy.add(chain);
      } else {
        nodes.put(chain.id(), chain.driver().node());
      }
    }
    needy.sort(Comparator.comparingLong(one -> OwnedJobRules.ofItsOwner(one.id(), nodes.keySet())));
    for (RegisteredChain chain : needy) {
      Optional<String> hopeless = drivers.hopeless(chain);
      Optional<String> node =
          drivers.choose(
              chain, nodes.values(), OwnedJobRules.ofItsOwner(chain.id(), nodes.keySet()) == 0);
      if (hopeless.isPresent()) {
        events.addAll(fail(state, chain, hopeless.get()));
      } else if (node.isPresent()
          && OwnedJobRules.isWithinShare(chain.id(), nodes.keySet(), places)) {
        ChainDriver last = chain.driver();
        events.add(
            JobStarted.of(
                chain.id(), new ChainDriver(last.attempt() + 1, node.get(), last.commits())));
        drivers.replaced(chain);
        nodes.put(chain.id(), node.get());
      }
    }
    return events;
  }

  /** Sends each journaled driver's order, until the driver is heard of. */
  public void startDrivers(RegistryState state) {
    for (RegisteredChain chain : state.chains().values()) {
      Drive order =
          new Drive(
              chain.id(),
              chain.driver().attempt(),
              chain.accepted().spec(),
              chain.lastStep(),
              chain.commits());
      drivers
          .toBeStarted(chain)
          .ifPresent(worker -> network.send(worker.of(MapReduceActors.DRIVERS), order));
    }
  }

  /** After a restart of the registry, which has heard no driver meanwhile. */
  public void beginAnew() {
    drivers.keepOnly(List.of());
  }
}
