package dev.troupe.raft;

import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.testkit.sim.SimNodeContext;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** What a {@link RaftWorld} is made of, where a test wants it otherwise than usual. */
interface WorldParts {

  WorldParts USUAL = new WorldParts() {};

  /** Usual but for settings of all nodes and of single ones. */
  static WorldParts withSettings(long seed, String ofAll, Map<String, String> ofNodes) {
    return new SeededParts(seed) {
      @Override
      public String settings() {
        return ofAll;
      }

      @Override
      public String settings(String node) {
        return ofNodes.getOrDefault(node, "");
      }
    };
  }

  /** Settings as HOCON, in front of the world's usual ones. */
  default String settings() {
    return "";
  }

  /** Settings of one node, in front of those of all. */
  default String settings(String node) {
    return "";
  }

  /** The command that replays a seed, with {@code {seed}} in its place: by default of the test. */
  default String replay() {
    return "";
  }

  default boolean isThrifty() {
    return false;
  }

  /** False for a group as in the cluster version 6, which a majority founds too. */
  default boolean hasGroupIds() {
    return false;
  }

  default RaftProperties properties() {
    return new RaftProperties();
  }

  /** Made anew whenever the node's member starts. */
  default StateMachine stateMachine(String node) {
    return new AppendStore();
  }

  default Supplier<StateMachine> maker(String node) {
    return () -> stateMachine(node);
  }

  /** Called before a message goes from one node to another; false if it is lost. */
  default boolean carries(String from, String to, Object message) {
    return true;
  }

  /** The network of a node's member and client, which are children of this context. */
  default RaftNetwork network(ActorContext<?> context, SimNodeContext node, RaftNetwork usual) {
    return usual;
  }

  /** A behaviour in the place of a node's member and client, in some life of it. */
  default Optional<Behavior<?>> instead(SimNodeContext node) {
    return Optional.empty();
  }

  /** Lets a state machine take time, which stands still while an actor works. */
  default RaftClock clock(RaftClock usual) {
    return usual;
  }
}
