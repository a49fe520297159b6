package dev.troupe.replicated.sim;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Three members of the group, and a node without one. */
final class GroupWorld extends SimWorld {
  static final List<String> MEMBERS = SimulatedGroup.MEMBERS;
  static final String CLIENT = "c1";

  private static final SimSettings SETTINGS =
      SimSettings.defaults().withNodeConfig(SimulatedGroup.SETTINGS);

  private static final SimSettings READ_BY_LEASE =
      SETTINGS.withNodeConfig(
          ConfigFactory.parseString("troupe.raft.read.lease = on")
              .withFallback(SETTINGS.nodeConfig()));

  private record Work(Consumer<ActorContext<Work>> work) {}

  private final SimulatedGroup group = new SimulatedGroup();

  GroupWorld(long seed, String replay) {
    super(seed, (seed % 8 < 4 ? SETTINGS : READ_BY_LEASE).withReplayHint(replay));
  }

  /** Starts the nodes; {@code atStart} runs in each incarnation of each. */
  void start(BiConsumer<SimNode, ActorSystem<?>> atStart) {
    Stream.concat(MEMBERS.stream(), Stream.of(CLIENT))
        .forEach(name -> sim.node(name, world -> root(world, atStart)));
  }

  private Behavior<Work> root(SimNodeContext world, BiConsumer<SimNode, ActorSystem<?>> atStart) {
    return Behaviors.setup(
        context -> {
          group.start(context, world);
          atStart.accept(sim.node(world.nodeName()), context.getSystem());
          return Behaviors.receiveMessage(
              next -> {
                next.work().accept(context);
                return Behaviors.same();
              });
        });
  }

  /** Runs something as a task of the node, if it is up. */
  void on(SimNode node, Consumer<ActorContext<?>> work) {
    if (node.isUp()) {
      node.tell(new Work(work::accept));
    }
  }

  /** Whether the node's incarnation of this moment still lasts. */
  static BooleanSupplier incarnationOf(SimNode node) {
    int incarnation = node.lives();
    return () -> node.isUp() && node.lives() == incarnation;
  }

  /** Tries something now and then until the condition holds; for the quiet end. */
  void until(String rule, Runnable attempt, BooleanSupplier condition) {
    attempt.run();
    Cancellable again = sim.every(Duration.ofMillis(300), attempt);
    sim.runUntil(rule, condition, Duration.ofSeconds(20));
    again.cancel();
  }

  /** Asks at any node until there is an answer; for the quiet end. */
  String answer(String rule, Function<ActorSystem<?>, CompletionStage<String>> question) {
    List<String> found = new ArrayList<>();
    until(
        rule,
        () ->
            on(
                sim.anyNode(),
                context -> question.apply(context.getSystem()).thenAccept(found::add)),
        () -> !found.isEmpty());
    return found.get(0);
  }
}
