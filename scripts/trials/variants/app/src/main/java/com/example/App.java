package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.shards.StoreNode;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.SerializationExtension;

/** Starts one member, and checks an answer of each system on it. */
public final class App {
  private static final int JACKSON_JSON = 31;

  public record Seat(String holder, int row) {}

  private App() {}

  public static void main(String[] arguments) throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "app");
    try {
      store(system);
      job(system);
      sql(system);
      if (system.settings().config().hasPath("pekko.serialization.jackson.type-in-manifest")) {
        jackson(system);
      }
      System.out.printf(
          "passed on Java %s, Pekko %s, Netty %s%n",
          Runtime.version().feature(),
          org.apache.pekko.Version.current(),
          io.netty.util.Version.identify().values().iterator().next().artifactVersion());
    } finally {
      system.terminate();
    }
  }

  private static void store(ActorSystem<?> system) throws Exception {
    StoreNode store = StoreNode.get(system);
    await(store.whenReady(Duration.ofMinutes(2)));
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), store.port())) {
      client.getOutputStream().write("SET seat ada\r\nGET seat\r\nQUIT\r\n".getBytes(UTF_8));
      expect(
          "+OK\r\n$3\r\nada\r\n+OK\r\n", new String(client.getInputStream().readAllBytes(), UTF_8));
    }
  }

  private static void job(ActorSystem<?> system) throws Exception {
    MapReduceNode jobs = MapReduceNode.get(system);
    await(GfsNode.get(system).client().writeString("/in", "be be\n"));
    String job = await(jobs.submit(new WordCount(), "/in", "/out")).job();
    expect(List.of("be\t2"), await(jobs.client().whenEnded(job).thenCompose(jobs::outputLines)));
  }

  private static void sql(ActorSystem<?> system) throws Exception {
    var session = AuroraNode.get(system).client().session();
    await(session.execute("CREATE TABLE seats (id INTEGER PRIMARY KEY)"));
    expect(7L, await(session.execute("INSERT INTO seats VALUES (7)")).lastInsertRowid());
    session.close();
  }

  private static void jackson(ActorSystem<?> system) {
    var json = SerializationExtension.get(system).serializerByIdentity().apply(JACKSON_JSON);
    expect("{\"holder\":\"ada\",\"row\":7}", new String(json.toBinary(new Seat("ada", 7)), UTF_8));
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(2, TimeUnit.MINUTES);
  }

  private static void expect(Object wanted, Object found) {
    if (!wanted.equals(found)) {
      throw new AssertionError("expected " + wanted + ", but found " + found);
    }
  }
}
