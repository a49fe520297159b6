package dev.troupe.bench.peer;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.bench.launch.Certificate;
import dev.troupe.bench.result.Transport;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.net.tls.MutualTls;
import dev.troupe.raft.RaftNotice;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The actor system of a node of ours, into which groups are put. */
public final class TroupeSystem {

  private static final String NAME = "bench";

  private TroupeSystem() {}

  /**
   * Starts it; a folder that cannot be opened ends the start. A setting that is a system property
   * of this JVM counts.
   */
  public static ActorSystem<Void> start(ReplicaPlace place) {
    return start(place, Transport.DEFAULT, "");
  }

  static ActorSystem<Void> start(ReplicaPlace place, Transport transport, String settings) {
    Config config =
        ConfigFactory.parseString(transport.laneSetting() + (transport.tls() ? tls(place) : ""))
            .withFallback(ConfigFactory.parseString(settings))
            .withFallback(config(place));
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), NAME, ConfigFactory.load(config));
    TroupeJournal.get(system);
    return system;
  }

  /**
   * Listens to what a node tells from now on; to be called before its members are started.
   *
   * @param listener gets the notices in their order; must not block
   */
  public static <N extends RaftNotice> void listen(
      ActorSystem<?> system, String name, Class<N> kind, Consumer<N> listener) {
    Behavior<N> listening =
        Behaviors.receiveMessage(
            notice -> {
              listener.accept(notice);
              return Behaviors.same();
            });
    ActorRef<N> actor = system.systemActorOf(listening, name, Props.empty());
    system.eventStream().tell(new EventStream.Subscribe<>(kind, actor));
  }

  /** The members of a group that is on all nodes, by their names. */
  public static Map<String, String> members(ReplicaPlace place) {
    Map<String, String> members = new TreeMap<>();
    for (int i = 0; i < place.ports().size(); i++) {
      String address = "pekko://" + NAME + "@127.0.0.1:" + place.ports().get(i);
      members.put(ReplicaPlace.name(i), address);
    }
    return members;
  }

  /** As a node of cluster-app has it. */
  private static String tls(ReplicaPlace place) {
    Certificate certificate = place.certificate();
    return """
        pekko.remote.artery {
          transport = tls-tcp
          ssl.ssl-engine-provider = %s
          ssl.rotating-keys-engine { key-file = "%s", cert-file = "%s", ca-cert-file = "%3$s" }
        }
        """
        .formatted(MutualTls.class.getName(), certificate.key(), certificate.pem());
  }

  /** What docs/systems/raft.md offers to include; a node of cluster-app has the same. */
  private static Config config(ReplicaPlace place) {
    return ConfigFactory.parseString(
        """
            include "troupe-embedded"
            include "troupe-raft-remoting"
            pekko.loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
            pekko.logging-filter = "org.apache.pekko.event.slf4j.Slf4jLoggingFilter"
            pekko.stdout-loglevel = "OFF"
            pekko.logger-startup-timeout = 30 s # three JVMs start at once
            pekko.remote.artery.canonical.port = %s
            troupe.journal.dir = "%s"
            troupe.raft.snapshot-dir = "%s"
            """
            .formatted(
                place.port(),
                place.folder().resolve("journal"),
                place.folder().resolve("snapshots")));
  }
}
