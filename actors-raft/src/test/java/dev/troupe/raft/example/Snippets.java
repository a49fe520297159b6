package dev.troupe.raft.example;

import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Code that the manual quotes, here for the compiler to check. */
final class Snippets {
  private Snippets() {}

  static void embed() {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "app");
    Map<String, String> members = Map.of("n1", "pekko://app@127.0.0.1:7351"); // list all nodes
    Raft raft = Raft.get(system);
    GroupSpec spec = new GroupSpec("orders", "n1", members, OrdersMachine::new);
    GroupClient orders = raft.start(spec.withCommandCheck(OrdersMachine::parse));
    raft.whenServing("orders", Duration.ofMinutes(1)).toCompletableFuture().join();
    OrderCall call = new OrderCall(Call.Kind.WRITE, "4711=3 chairs");
    orders.submit(call);
    call.outcome.join(); // a majority has the command on disk
  }
}
