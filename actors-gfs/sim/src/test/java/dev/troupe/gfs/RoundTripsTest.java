package dev.troupe.gfs;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.testkit.sim.RoundTrips;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client is on a machine without master or chunkserver, which is the longest way. */
class RoundTripsTest {
  private static final String USER = "user";
  private static final ByteString SMALL = ByteString.fromArray(new byte[4000]);
  private static final String PATIENT =
      """
      troupe.gfs {
        chunk-size = 64 MiB
        packs.max-file-size = 64 KiB
        lease = 60 s
        master { order-timeout = 5 s, snapshot-events = 100000 }
        chunkserver { repeat-after = 1 s, secondary-timeout = 3 s }
        chunkserver.disk-dispatcher.simulated-delay-max = 50 us
        client { master-wait = 2 s, server-wait = 5 s, append-idle = 60 s, write-window = %s }
      }
      """
          .formatted(ConfigFactory.defaultReference().getInt("troupe.gfs.client.write-window"));

  private final GfsWorld world =
      new GfsWorld(1, 3, List.of(USER), "", PATIENT, /* lifeSize= */ true);

  @AfterEach
  void close() {
    world.close();
  }

  private RoundTrips begin(String system) {
    world.sim.runFor(Duration.ofSeconds(2));
    RoundTrips trips = new RoundTrips(world.sim, system);
    trips.replicateJournalOf(GfsWorld.MASTER);
    return trips;
  }

  private void call(Function<User, CompletionStage<?>> call) {
    CompletableFuture<CompletionStage<?>> begun = new CompletableFuture<>();
    GfsWorld.on(world.sim.node(USER), user -> begun.complete(call.apply(user)));
    world.sim.await(begun.thenCompose(stage -> stage), Duration.ofSeconds(30));
  }

  @Test
  void files() {
    RoundTrips trips = begin("GFS");
    trips.count(
        "write 4 KB",
        i ->
            call(
                user ->
                    Source.single(SMALL)
                        .runWith(user.gfs().write("/" + i, WriteOptions.create()), user.system())));
    trips.count("read 4 KB", i -> call(user -> user.gfs().readString("/" + i)));
    trips.count("append a record", i -> call(user -> user.gfs().append("/log", SMALL)));
    trips.count(
        "stat, list", i -> call(user -> i % 2 == 0 ? user.gfs().stat("/0") : user.gfs().list("/")));
    trips.count(
        "rename, delete",
        i ->
            call(
                user ->
                    i % 2 == 0
                        ? user.gfs().rename("/" + i, "/renamed" + i, false)
                        : user.gfs().delete("/" + i, false)));
    trips.check();
  }

  @Test
  @Tag("slow")
  void largeFiles() {
    RoundTrips trips = begin("GFS, 100 MB");
    Source<ByteString, ?> large = Source.repeat(SMALL).take(100_000_000 / SMALL.size());
    trips.countOnce(
        "write",
        () ->
            call(
                user ->
                    large.runWith(user.gfs().write("/big", WriteOptions.create()), user.system())));
    trips.countOnce(
        "read", () -> call(user -> user.gfs().read("/big").runWith(Sink.ignore(), user.system())));
    trips.check();
  }

  @Test
  void objects() {
    RoundTrips trips = begin("S3");
    call(user -> user.gfs().objects().createBucket("/b", ObjectMetadata.NONE));
    trips.countAtPort(
        "put 4 KB",
        i ->
            call(
                user ->
                    user.gfs().objects().put(key(i), Condition.NONE, SMALL, ObjectMetadata.NONE)));
    trips.countAtPort(
        "get 4 KB",
        i ->
            call(
                user ->
                    user.gfs()
                        .objects()
                        .head(key(i))
                        .thenCompose(object -> user.gfs().readAt(object.file(), 0, SMALL.size()))));
    trips.check();
  }

  private static ObjectKey key(int number) {
    return new ObjectKey("/b", "k" + number);
  }
}
