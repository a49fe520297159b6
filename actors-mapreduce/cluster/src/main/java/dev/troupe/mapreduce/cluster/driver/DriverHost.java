package dev.troupe.mapreduce.cluster.driver;

import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.net.Network;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Starts the drivers that the registry gives to this node, and sends their heartbeats. A driver is
 * stopped when the registry refuses one, or has not answered within the client's time limit.
 */
public final class DriverHost extends AbstractBehavior<DriverHost.Command> {

  /** The actor's messages, which are all its own. */
  public sealed interface Command {}

  /**
   * The parts of the node that drivers use.
   *
   * @param folder takes their jars, and is empty at the node's start
   */
  public record Setup(
      Network network,
      Supplier<MapReduceClient> registry,
      JobFiles files,
      TaskRunner runner,
      Path folder,
      Duration heartbeat,
      IntSupplier clusterVersion) {}

  private record Attempt(String chain, int number) {}

  private record Ordered(Drive order) implements Command {}

  private record Beat(Attempt attempt) implements Command {}

  private record Answered(Attempt attempt, boolean current) implements Command {}

  private record Ended(Attempt attempt, DriverCall report) implements Command {}

  private final Setup setup;
  private final Map<Attempt, DriverProcess> drivers = new HashMap<>();

  private DriverHost(ActorContext<Command> context, Setup setup) {
    super(context);
    this.setup = setup;
    setup
        .network()
        .register(
            MapReduceActors.DRIVERS,
            Drive.class,
            context.messageAdapter(Drive.class, Ordered::new));
  }

  public static Behavior<Command> create(Setup setup) {
    return Behaviors.setup(context -> new DriverHost(context, setup));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ordered.class, ordered -> onOrder(ordered.order()))
        .onMessage(Beat.class, beat -> onBeat(beat.attempt()))
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(Ended.class, this::onEnded)
        .build();
  }

  private Behavior<Command> onOrder(Drive order) {
    Attempt attempt = new Attempt(order.job(), order.attempt());
    if (drivers.containsKey(attempt)) {
      return this;
    }
    DriverProcess driver = new DriverProcess(order, setup);
    drivers.put(attempt, driver);
    getContext()
        .pipeToSelf(
            driver.start(),
            (report, failure) ->
                new Ended(
                    attempt,
                    failure == null ? report : DriverCall.because(Kind.LOST, failure.toString())));
    return onBeat(attempt);
  }

  private Behavior<Command> onBeat(Attempt attempt) {
    if (drivers.containsKey(attempt)) {
      getContext()
          .pipeToSelf(
              drivers.get(attempt).ask(DriverCall.of(Kind.HEARTBEAT, 0)),
              (status, failure) -> new Answered(attempt, failure == null));
    }
    return this;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    if (answered.current()) {
      getContext()
          .scheduleOnce(setup.heartbeat(), getContext().getSelf(), new Beat(answered.attempt()));
    } else if (drivers.containsKey(answered.attempt())) {
      drivers.get(answered.attempt()).stop();
    }
    return this;
  }

  /** If the report is lost, the registry misses the heartbeats. */
  private Behavior<Command> onEnded(Ended ended) {
    drivers.remove(ended.attempt()).ask(ended.report());
    return this;
  }
}
