package dev.troupe.gfs.disk;

import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.ChunkServer;
import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What an idle chunkserver takes of heap and processor: run it with the test class path, a number
 * of replicas and their MiB each. Their files are computed, so it needs no disk.
 */
final class ChunkServerFigures implements Network {
  private static final Address MASTER = new Address("master", "", 0, GfsActors.MASTER);
  private static final int BEATS = 5;

  private final Semaphore heartbeats = new Semaphore(0);
  private final int replicas;
  private final Extent extent;
  private final int logBytes;
  private volatile ActorRef<Object> server;

  private ChunkServerFigures(int replicas, int megabytes) throws IOException {
    this.replicas = replicas;
    Extent grown = Extent.EMPTY.with(Piece.zeros(megabytes == 0 ? 1_000 : GfsLimits.PIECE));
    for (int i = 1; i < megabytes; i++) {
      grown = grown.with(Piece.zeros(GfsLimits.PIECE));
    }
    this.extent = grown;
    this.logBytes = log(1).length;
  }

  public static void main(String[] args) throws Exception {
    new ChunkServerFigures(Integer.parseInt(args[0]), Integer.parseInt(args[1])).run();
  }

  private void run() throws InterruptedException {
    long before = used();
    ActorSystem<?> system =
        ActorSystem.create(
            ChunkServer.create(
                ChunkServerSettings.of(ConfigFactory.load()),
                this,
                NodeClock.system(),
                new Random(1),
                files(),
                Runnable::run,
                status -> {}),
            "figures");
    heartbeats.acquire(3);
    long heap = used() - before;
    heartbeats.drainPermits();
    heartbeats.acquire();
    var os = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long processor = os.getProcessCpuTime();
    long began = System.nanoTime();
    heartbeats.acquire(BEATS);
    double share = (double) (os.getProcessCpuTime() - processor) / (System.nanoTime() - began);
    System.out.printf(
        "%,d replicas of %,d bytes: %,d bytes of heap each, %.1f%% of a core when idle%n",
        replicas, extent.length(), heap / replicas, 100 * share);
    system.terminate();
  }

  private static long used() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private byte[] log(long handle) {
    ReplicaLog begun = ReplicaLog.begin(handle, 1L);
    byte[] blocks = ReplicaLog.grown(begun.check(), Extent.EMPTY, extent).bytes();
    return ByteBuffer.allocate(begun.bytes().length + blocks.length)
        .put(begun.bytes())
        .put(blocks)
        .array();
  }

  private ChunkFiles files() {
    return (ChunkFiles)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ChunkFiles.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "list" -> names();
                  case "length" -> isLog(arguments[0]) ? logBytes : extent.length();
                  case "read" -> read((String) arguments[0], (int) arguments[2]);
                  case "free", "freeFiles" -> 1L << 40;
                  default -> null;
                });
  }

  private List<String> names() {
    return LongStream.rangeClosed(1, replicas)
        .mapToObj(HexFormat.of()::toHexDigits)
        .flatMap(name -> Stream.of(name + ".chunk", name + ".sums"))
        .toList();
  }

  private static boolean isLog(Object name) {
    return name.toString().endsWith(".sums");
  }

  private byte[] read(String name, int count) {
    return isLog(name)
        ? Arrays.copyOf(log(HexFormat.fromHexDigitsToLong(name, 0, 16)), count)
        : new byte[count];
  }

  @Override
  public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
    server = receiver.<Object>unsafeUpcast();
    server.tell(new GfsMessage.MasterAt(MASTER));
    return new Address("n1", "", 0, actor);
  }

  @Override
  public void unregister(String actor) {}

  @Override
  public void send(Address to, KryoMessage message) {
    if (message instanceof GfsMessage.Register part) {
      server.tell(new GfsMessage.Registered(MASTER, part.incarnation()));
    } else if (message instanceof GfsMessage.Heartbeat) {
      heartbeats.release();
    }
  }
}
