package com.example;

import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A typed Raft actor in a group of one member, without a Pekko cluster. */
public record Counter(long sum) implements Serializable {
  public record Add(long amount) implements RaftRequest<Long>, Serializable {}

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final RaftBehavior<Counter> BEHAVIOR =
      RaftBehavior.of("counter", new Counter(0)).onCommand(Add.class, Counter::add);

  RaftEffect<Counter, Long> add(Add command) {
    return RaftEffect.of(new Counter(sum + command.amount()), sum + command.amount());
  }

  public static void main(String[] arguments) {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "app");
    try {
      Raft raft = Raft.get(system);
      Map<String, String> members = Map.of("n1", system.address().toString());
      GroupSpec spec = new GroupSpec("counter", "n1", members, BEHAVIOR.stateMachine(system));
      RaftRef counter = BEHAVIOR.connect(system, raft.start(spec));
      raft.whenServing("counter", LIMIT).toCompletableFuture().join();
      counter.ask(new Add(3), LIMIT).toCompletableFuture().join();
      counter.snapshot(LIMIT).toCompletableFuture().join();
      long sum = counter.ask(new Add(4), LIMIT).toCompletableFuture().join();
      System.out.println(sum == 7 ? "passed" : "the sum is " + sum);
    } finally {
      system.terminate();
    }
  }
}
