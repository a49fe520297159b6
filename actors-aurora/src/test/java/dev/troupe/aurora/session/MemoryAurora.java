package dev.troupe.aurora.session;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.aurora.Aurora;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Real sessions and engines on nodes n1, n2 and so on, above a volume and a network in memory. */
public final class MemoryAurora implements AutoCloseable {
  final MemoryVolume volume;

  /** How many copies of a message arrive at a node. */
  volatile BiFunction<String, KryoMessage, Integer> copies = (node, message) -> 1;

  /** The node that the failure detector suspects. */
  volatile String away = "";

  private final Map<String, ActorSystem<Void>> systems = new ConcurrentHashMap<>();
  private final Map<String, SqlNode> nodes = new ConcurrentHashMap<>();
  private final Map<String, Consumer<Object>> hosts = new ConcurrentHashMap<>();

  private MemoryAurora(int count, String hocon) {
    Config config =
        ConfigFactory.parseString(hocon + "\npekko.actor.provider = local")
            .withFallback(ConfigFactory.load());
    volume = new MemoryVolume(config.getBytes("troupe.aurora.volume.max-transaction-bytes"));
    List<Address> all =
        IntStream.rangeClosed(1, count)
            .mapToObj(i -> new Address("n" + i, "", 0, SqlHost.NAME))
            .toList();
    for (Address self : all) {
      ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), self.node(), config);
      systems.put(self.node(), system);
      Network network = network(self, KryoCodec.of(system));
      nodes.put(
          self.node(),
          new SqlNode(
              system,
              volume.on(self.node()),
              Path.of(System.getProperty("java.io.tmpdir")),
              network,
              self,
              () -> all.stream().filter(it -> !it.node().equals(away)).toList()));
    }
  }

  /** One node, with these settings above the defaults. */
  public static MemoryAurora start(String hocon) {
    return new MemoryAurora(1, hocon);
  }

  static MemoryAurora start(int nodes, String hocon) {
    return new MemoryAurora(nodes, hocon);
  }

  /** Of the first writer. */
  public ActorSystem<Void> system() {
    return systems.get("n1");
  }

  /** Of the first writer. */
  public Aurora client() {
    return node("n1").client();
  }

  SqlNode node(String name) {
    return nodes.get(name);
  }

  private Network network(Address self, KryoCodec codec) {
    return new Network() {
      @Override
      public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
        hosts.put(self.node(), message -> receiver.tell(type.cast(message)));
        return self;
      }

      @Override
      public void unregister(String actor) {
        hosts.remove(self.node());
      }

      @Override
      public void send(Address to, KryoMessage message) {
        byte[] bytes = codec.toBytes(message);
        int count = bytes.length > 2 << 20 ? 0 : copies.apply(to.node(), message);
        for (int i = 0; i < count; i++) {
          hosts.getOrDefault(to.node(), lost -> {}).accept(codec.fromBytes(bytes));
        }
      }
    };
  }

  @Override
  public void close() {
    systems.values().forEach(ActorSystem::terminate);
    systems.values().forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
  }
}
