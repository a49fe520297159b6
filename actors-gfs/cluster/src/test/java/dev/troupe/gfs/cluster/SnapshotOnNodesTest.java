package dev.troupe.gfs.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A snapshot on three nodes with real disks and connections (§3.4). */
@Tag("slow")
@Timeout(300)
@Tag("cluster")
class SnapshotOnNodesTest {
  private static final int CHUNK = 1 << 20;

  private Gfs gfs;
  private ActorSystem<?> system;

  private static ByteString bytes(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return ByteString.fromArray(bytes);
  }

  private static ByteString line(int number) {
    return ByteString.fromString(number + "\n");
  }

  private void put(String path, ByteString bytes) {
    WriteOptions options = WriteOptions.replace().withChunkSize(CHUNK);
    await(Source.single(bytes).runWith(gfs.write(path, options), system));
  }

  private Map<String, ByteString> contents(String folder) {
    Map<String, ByteString> contents = new TreeMap<>();
    for (FileStatus file : await(gfs.list(folder))) {
      Source<ByteString, ?> bytes =
          file.kind() == FileKind.RECORDS ? gfs.records(file.path()) : gfs.read(file.path());
      contents.put(
          file.path().substring(folder.length() + 1),
          await(bytes.runFold(ByteString.emptyByteString(), ByteString::concat, system)));
    }
    return contents;
  }

  private static ByteString lines(int count) {
    return IntStream.range(0, count)
        .mapToObj(SnapshotOnNodesTest::line)
        .reduce(ByteString.emptyByteString(), ByteString::concat);
  }

  @Test
  void aSnapshotStaysTheSameWhileItsFilesAreAppendedToReplacedAndDeleted() {
    try (TroupeCluster cluster = TroupeCluster.ofVoters(3).with(GfsNode::get).start()) {
      String master = cluster.mastersNode();
      String user = master.equals("n1") ? "n2" : "n1";
      gfs = cluster.on(user, GfsNode::get).client();
      system = cluster.on(user, it -> it);
      ByteString first = bytes(2 * CHUNK + 17);
      List<String> plain = List.of("appended", "deleted", "replaced", "truncated");
      plain.forEach(name -> put("/live/" + name, first));
      await(gfs.append("/live/log", line(0)));
      AtomicInteger acknowledged = new AtomicInteger(1);
      var writer =
          Source.range(1, Integer.MAX_VALUE - 1)
              .viaMat(KillSwitches.single(), Keep.right())
              .mapAsync(1, number -> gfs.append("/live/log", line(number)))
              .toMat(Sink.foreach(done -> acknowledged.incrementAndGet()), Keep.both())
              .run(system);

      int before = acknowledged.get();
      await(gfs.snapshot("/live", "/snapshot"));
      int after = acknowledged.get();

      Map<String, ByteString> taken = contents("/snapshot");
      plain.forEach(name -> assertThat(taken.get(name).equals(first)).as(name).isTrue());
      int records = (int) taken.get("log").utf8String().lines().count();
      assertThat(records).isBetween(before, after + 1);
      assertThat(taken.get("log").equals(lines(records))).isTrue();

      await(Source.single(bytes(CHUNK)).runWith(gfs.appendTo("/live/appended"), system));
      await(gfs.deleteForGood("/live/deleted", false));
      put("/live/replaced", bytes(9));
      await(gfs.truncate("/live/truncated", CHUNK + 1));
      writer.first().shutdown();
      await(writer.second());
      await(gfs.append("/live/log", line(acknowledged.getAndIncrement())));
      Map<String, ByteString> changed =
          Map.of(
              "appended", first.concat(bytes(CHUNK)),
              "replaced", bytes(9),
              "truncated", first.take(CHUNK + 1),
              "log", lines(acknowledged.get()));
      assertThat(contents("/live").equals(changed)).as("the files have changed").isTrue();
      assertThat(contents("/snapshot").equals(taken)).as("the snapshot has not").isTrue();

      await(gfs.deleteForGood("/live", true));
      cluster.crash(master);
      assertThat(contents("/snapshot").equals(taken)).as("nor under the next master").isTrue();
    }
  }
}
