package dev.troupe.net;

import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.ConfigFactory;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Measures pieces of 1 MiB between two lanes of one JVM over loopback, each of them acknowledged,
 * with few under way. Arguments: rounds, and a folder if TLS is to be measured.
 */
public final class LaneFigures {

  private static final int PIECES = 4096;
  private static final int WINDOW = 8;
  private static final byte[] PIECE = new byte[1 << 20];

  private LaneFigures() {}

  /** Sends the next piece when one has arrived. */
  private static final class Sender extends AbstractBehavior<Parcel> {
    private final DataLane lane;
    private final Address to;
    private final CountDownLatch done;
    private int sent;
    private int arrived;

    Sender(ActorContext<Parcel> context, DataLane lane, Address to, CountDownLatch done) {
      super(context);
      this.lane = lane;
      this.to = to;
      this.done = done;
      Address self = lane.register("sender", Parcel.class, context.getSelf());
      while (sent < WINDOW) {
        lane.send(to, new Parcel(sent++, PIECE, self));
      }
    }

    @Override
    public Receive<Parcel> createReceive() {
      return newReceiveBuilder().onMessage(Parcel.class, this::onArrived).build();
    }

    private Behavior<Parcel> onArrived(Parcel answer) {
      if (++arrived == PIECES) {
        done.countDown();
        return Behaviors.stopped();
      }
      if (sent < PIECES) {
        lane.send(to, new Parcel(sent++, PIECE, lane.address("sender")));
      }
      return this;
    }
  }

  private static Behavior<Parcel> receiver(DataLane lane) {
    return Behaviors.receiveMessage(
        piece -> {
          lane.send(piece.replyTo(), Lanes.parcel(piece.number()));
          return Behaviors.same();
        });
  }

  public static void main(String[] args) throws Exception {
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "figures", ConfigFactory.load("application-test"));
    LaneSettings a = LaneSettings.server("a", "127.0.0.1", 0);
    LaneSettings b = LaneSettings.server("b", "127.0.0.1", 0);
    if (args.length > 1) {
      LaneSettings.Tls files = Authority.in(Path.of(args[1]), "troupe").own();
      a = a.withTls(files);
      b = b.withTls(files);
    }
    try (DataLane from = DataLane.open(system, a);
        DataLane to = DataLane.open(system, b)) {
      ActorRef<Parcel> receiver =
          system.systemActorOf(
              receiver(to), "receiver", org.apache.pekko.actor.typed.Props.empty());
      Address address = to.register("receiver", Parcel.class, receiver);
      for (int round = 1; round <= Integer.parseInt(args[0]); round++) {
        measure(system, from, address, round);
      }
    }
    system.terminate();
  }

  private static void measure(ActorSystem<?> system, DataLane from, Address to, int round)
      throws InterruptedException {
    var machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    CountDownLatch done = new CountDownLatch(1);
    long processor = machine.getProcessCpuTime();
    long start = System.nanoTime();
    system.systemActorOf(
        Behaviors.<Parcel>setup(context -> new Sender(context, from, to, done)),
        "sender-" + round,
        org.apache.pekko.actor.typed.Props.empty());
    done.await();
    double seconds = (System.nanoTime() - start) / 1e9;
    double megabytes = PIECES * (double) PIECE.length / 1e6;
    System.out.printf(
        "%.0f MB/s, %.2f processor seconds a GB%n",
        megabytes / seconds, (machine.getProcessCpuTime() - processor) / 1e9 / megabytes * 1000);
  }
}
