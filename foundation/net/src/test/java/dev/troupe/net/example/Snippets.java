package dev.troupe.net.example;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Code that the manual quotes, here for the compiler to check. */
final class Snippets {
  private Snippets() {}

  record ToMaster() implements KryoMessage {}

  static void send(ActorSystem<?> system, ActorRef<ToMaster> masterRef, KryoMessage message) {
    DataLane lane =
        DataLane.open(system, LaneSettings.server("n1", "10.0.0.1", 7415)); // 0: any free port
    Address master = lane.register("master", ToMaster.class, masterRef);
    lane.send(master.of("other-actor"), message);
    lane.close(); // before or after the ActorSystem ends
  }

  static LaneSettings secured(LaneSettings settings, Path certificate, Path key, Path ca) {
    return settings.withTls(new LaneSettings.Tls(certificate, key, ca));
  }
}
