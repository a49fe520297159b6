package dev.troupe.company.faults;

import static dev.troupe.testing.TimeFactor.dilated;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.SqlSession;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.craq.Craq;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.StoreNode;
import dev.troupe.testing.Await;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.VmNode;
import dev.troupe.vmft.wasm.WasmLoader;
import dev.troupe.zookeeper.ZooKeeperNode;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Each embedded system stops at its cap, still reads and deletes, and then grows again. */
@Tag("slow")
@Tag("node")
@Tag("cluster")
class DiskCapsTest {
  private static final Duration LIMIT = dilated(Duration.ofSeconds(90));

  @RegisterExtension
  static final TroupeCluster CLUSTER =
      TroupeCluster.ofVoters(1)
          .workers(1)
          .config(
              """
              troupe.disk.max-bytes {
                gfs = 3 MiB, frangipani = 24 MiB, craq = 2 MiB, aurora = 6 MiB
                vm = 0, store = 1 MiB, zookeeper = 1 MiB
              }
              troupe.gfs.chunk-size = 1 MiB
              troupe.craq.write-buffer-bytes = 1 MiB
              troupe.aurora.volume.merge-every = 1 s
              """)
          .with(StoreNode::get)
          .with(GfsNode::get)
          .with(FrangipaniNode::get)
          .with(ZooKeeperNode::get)
          .with(CraqNode::get)
          .with(AuroraNode::get)
          .with(VmNode::get);

  private interface Write {
    void item(int number) throws IOException;
  }

  private final Random random = new Random(1);
  private int written;

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private static <T> T done(CompletionStage<T> call) {
    return call.toCompletableFuture().join();
  }

  private Throwable refusalOf(Write write) {
    AtomicReference<Throwable> refusal = new AtomicReference<>();
    Await.eventually(
        "a write is refused",
        LIMIT,
        () -> {
          refusal.set(catchThrowable(() -> write.item(written++)));
          return refusal.get() != null;
        });
    written--;
    assertThat(written).as("writes before %s", refusal).isGreaterThan(2);
    return refusal.get();
  }

  private void awaitSpaceFor(Write write) {
    Await.eventually(
        "there is room", LIMIT, () -> catchThrowable(() -> write.item(++written)) == null);
  }

  @Test
  void theStoreAlsoAtANodeWithoutKeys() {
    StoreNode store = done(CLUSTER.on(CLUSTER.names().get(1), StoreNode::get).whenReady(LIMIT));
    try (Jedis redis = new Jedis("127.0.0.1", store.port(), 60_000)) {
      Write write = i -> redis.set("k" + i, "v".repeat(100_000));
      assertThat(refusalOf(write)).hasMessageContainingAll("OOM", "n1", "max-bytes.store");
      assertThat(redis.get("k0")).hasSize(100_000);
      assertThat(setWithoutAPort(store)).startsWith("-OOM");
      redis.flushAll();
      awaitSpaceFor(write);
    }
  }

  private String setWithoutAPort(StoreNode store) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    store
        .client()
        .submit(
            new Call(Call.Kind.WRITE, KvCommand.encode(KvOp.SET, bytes(8), bytes(8))) {
              @Override
              public void onReply(byte[] reply) {
                outcome.complete(new String(reply, StandardCharsets.UTF_8));
              }

              @Override
              public void onFailure(CallFailure failure) {
                outcome.complete(failure.name());
              }
            });
    return outcome.join();
  }

  @Test
  void zooKeeper() {
    ZooKeeperClient client = done(CLUSTER.on("n1", ZooKeeperNode::get).client());
    Write write = i -> done(client.create("/" + i, bytes(100_000), CreateMode.PERSISTENT));
    assertThat(refusalOf(write)).hasMessageContaining("quota");
    assertThat(written).as("far below max-tree-bytes").isLessThan(200);
    for (int i = 0; i < written; i++) {
      done(client.delete("/" + i, -1));
    }
    awaitSpaceFor(write);
  }

  @Test
  void gfsFreesTheUploadThatDidNotFit() {
    Gfs gfs = CLUSTER.on("n1", GfsNode::get).client();
    done(gfs.writeString("/before", "kept"));
    assertThatThrownBy(() -> done(gfs.writeString("/large", "x".repeat(20 << 20))))
        .hasMessageContaining("GFS is full")
        .hasMessageNotContaining(", for ");
    assertThat(done(gfs.readString("/before"))).isEqualTo("kept");
    done(gfs.writeString("/after", "fits"));
  }

  @Test
  void frangipani() throws IOException {
    Path root = CLUSTER.on("n1", FrangipaniNode::get).files().getPath("/");
    Write write =
        i -> {
          try (FileChannel file = FileChannel.open(root.resolve("f" + i), CREATE, WRITE)) {
            file.write(ByteBuffer.wrap(bytes(1 << 20)));
            file.force(true);
          }
        };
    assertThat(refusalOf(write)).hasMessageContaining("No space left");
    assertThat(Files.readAllBytes(root.resolve("f0"))).hasSize(1 << 20);
    for (int i = 0; i < written; i++) {
      Files.delete(root.resolve("f" + i));
    }
    awaitSpaceFor(write);
  }

  @Test
  void craq() {
    Craq craq = CLUSTER.on("n1", CraqNode::get).client();
    Write write =
        i -> {
          Result result = done(craq.set(Key.of("k" + i), bytes(200_000), 0, Expiry.NEVER));
          assertThat(result.isDone()).as("%s", result.status()).isTrue();
        };
    assertThat(refusalOf(write)).hasMessageContaining("NO_ROOM");
    for (int i = 0; i < written; i++) {
      assertThat(done(craq.delete(Key.of("k" + i))).isDone()).isTrue();
    }
    awaitSpaceFor(write);
  }

  @Test
  void aurora() {
    try (SqlSession sql = CLUSTER.on("n1", AuroraNode::get).client().session()) {
      done(sql.execute("CREATE TABLE t (bytes)"));
      Write write = i -> done(sql.execute("INSERT INTO t VALUES (randomblob(200000))"));
      assertThat(refusalOf(write)).hasMessageContainingAll("disk is full", "max-bytes.aurora");
      assertThat(done(sql.execute("DELETE FROM t")).changes()).isEqualTo(written);
      done(sql.execute("VACUUM"));
      awaitSpaceFor(write);
    }
  }

  @Test
  void guests() {
    var guests = CLUSTER.on("n1", VmNode::get).guests();
    assertThatThrownBy(() -> done(guests.run(GuestSpec.of("counter", 0), WasmLoader.counter())))
        .hasMessageContaining("max-bytes.vm");
  }
}
