package dev.troupe.shards.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.redis.feed.Census;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Asks the store's other reachable nodes for their subscribers, who are in no log. */
public record SubscriberCount(ClusterNode node) implements Census {
  public record Ask(List<String> question, ActorRef<Counts> replyTo) implements KryoMessage {}

  public record Counts(Map<String, Long> byTopic) implements KryoMessage {}

  /** Marks an embedded node without a vote, which has a port but not the store's role. */
  public static final String ROLE = "store-port";

  private static final String NAME = "store-census";
  private static final Duration LIMIT = Duration.ofMillis(1_500);

  public static void serve(ActorSystem<?> system, Function<List<String>, Map<String, Long>> own) {
    Behavior<Ask> counter =
        Behaviors.receiveMessage(
            ask -> {
              ask.replyTo().tell(new Counts(own.apply(ask.question())));
              return Behaviors.same();
            });
    system.systemActorOf(counter, NAME, Props.empty());
  }

  @Override
  public CompletionStage<List<Map<String, Long>>> askOthers(List<String> question) {
    List<CompletableFuture<Counts>> answers =
        node.directory().nodes().values().stream()
            .filter(other -> other.roles().contains(StoreHost.ROLE) || other.roles().contains(ROLE))
            .filter(other -> other.reachable() && !other.name().equals(node.name()))
            .map(other -> ask(other, question))
            .toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> answers.stream().map(answer -> answer.join().byTopic()).toList());
  }

  private CompletableFuture<Counts> ask(Directory.Node other, List<String> question) {
    ActorRef<Ask> counter =
        ActorRefResolver.get(node.system()).resolveActorRef(other.system() + "/system/" + NAME);
    return AskPattern.<Ask, Counts>ask(
            counter, replyTo -> new Ask(question, replyTo), LIMIT, node.system().scheduler())
        .toCompletableFuture();
  }
}
