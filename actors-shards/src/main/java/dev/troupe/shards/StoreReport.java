package dev.troupe.shards;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.kv.KvUsage;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What a voter tells a node that forwards. All of it is a hint: Raft's terms and the groups' own
 * tables of shards refuse what follows from a wrong one.
 *
 * @param address of the voter's ActorSystem
 * @param members of the first group
 * @param leads the terms of the groups that it leads
 * @param placement from the controller's leader alone, as {@link Wire} writes it
 */
@Growing
record StoreReport(
    String name,
    String address,
    Configuration members,
    Map<String, Long> leads,
    Optional<byte[]> placement,
    StoreVersion version,
    KvUsage.Figures usage)
    implements KryoMessage {

  /** The actor below {@code /system} of each voter that answers. */
  static final String REPORTER = "store-reporter";

  record Ask(ActorRef<StoreReport> replyTo) implements KryoMessage {}

  static ActorRef<Ask> reporterAt(ActorSystem<?> system, String address) {
    return ActorRefResolver.get(system).resolveActorRef(address + "/system/" + REPORTER);
  }
}
