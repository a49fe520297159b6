package dev.troupe.shards.node;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.kv.KvUsage;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * What a voter tells a node that forwards. All of it is a hint: Raft's terms and the groups' own
 * tables of shards refuse what follows from a wrong one.
 *
 * @param address of the voter's ActorSystem
 * @param members of the first group
 * @param leads the terms in which it leads the first group and the controller
 */
@Growing
public record StoreReport(
    String name,
    String address,
    Configuration members,
    Map<String, Long> leads,
    Serving serving,
    KvUsage.Figures usage)
    implements KryoMessage {

  /** The actor below {@code /system} of each node that answers. */
  static final String REPORTER = "store-reporter";

  public record Ask(ActorRef<StoreReport> replyTo) implements KryoMessage {}

  /**
   * Says that the node has a store. The oldest program beside this one takes null for silence.
   *
   * @param loading the progress of a group that it leads and is still loading; else null
   */
  @Growing
  public record Serving(String loading) implements KryoMessage {}

  static void serve(ActorSystem<?> system, Supplier<StoreReport> report) {
    Behavior<Ask> reporter =
        Behaviors.receiveMessage(
            ask -> {
              ask.replyTo().tell(report.get());
              return Behaviors.same();
            });
    system.systemActorOf(reporter, REPORTER, Props.empty());
  }

  static ActorRef<Ask> reporterAt(ActorSystem<?> system, String address) {
    return ActorRefResolver.get(system).resolveActorRef(address + "/system/" + REPORTER);
  }
}
