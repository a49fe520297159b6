package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.petal.Put;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A write-back stops at each of its writes in turn. The files are all old, or all new. */
@Tag("slow")
class OrderedModeTest extends Scene {
  private static final String OLD = "o".repeat(70_000);
  private static final String NEW = "n".repeat(70_000);

  OrderedModeTest() {
    super(oneServer());
  }

  @Test
  void anAppendAndANewFile() {
    crashAtEachWrite(top -> List.of("/f", "/new").forEach(name -> append("w1", top + name, NEW)));
  }

  @Test
  void fewBytesThatAreInTheRecord() {
    crashAtEachWrite(
        top -> {
          List.of("/f", "/new").forEach(name -> append("w1", top + name, "few"));
          rewrite(top + "/g", 5, "few");
        });
  }

  @Test
  void aNewFileThatIsRenamedOverAnother() {
    crashAtEachWrite(
        top -> {
          append("w1", top + "/draft", NEW);
          on("w1", fs -> fs.rename(top + "/draft", top + "/f", true));
        });
  }

  @Test
  void aTruncationAndNewBytes() {
    crashAtEachWrite(top -> rewrite(top + "/f", 5, NEW));
  }

  @Test
  void aNewFileInTheBlocksOfADeletedOneBesideAnAppend() {
    crashAtEachWrite(
        top -> {
          long freed = on("w1", fs -> fs.stat(top + "/f", false)).inode();
          on("w1", fs -> fs.delete(top + "/f"));
          append("w1", top + "/new", NEW);
          assertThat(on("w1", fs -> fs.stat(top + "/new", false)).inode()).isEqualTo(freed);
          append("w1", top + "/g", NEW);
        });
  }

  @Test
  void theLastCloseOfADeletedFileBesideAnAppend() {
    OpenFile deleted = open("w1", "/deleted");
    on("w1", fs -> fs.delete("/deleted"));
    sync("w1");
    on("w1", fs -> fs.close(deleted));
    append("w1", "/f", NEW);
    stallWriteBack("w1", to(Layout.Region.DATA));
    assertSound("w3");
    sim.node("w1").crash();
    assertThat(names("w2", "/")).isEmpty();
    assertSound("w2");
  }

  @Test
  void anotherWorkstationsLookDoesNotBringTheSizeAlone() {
    append("w1", "/f", "old");
    sync("w1");
    append("w1", "/f", NEW);
    world.filter =
        (from, message) ->
            !(message instanceof Request request
                && request.access() instanceof Write write
                && to(Layout.Region.DATA).test(write));
    CompletableFuture<String> seen = world.on("w2", fs -> read(fs, "/f")).toCompletableFuture();
    sim.runFor(Duration.ofMillis(200));
    sim.node("w1").crash();
    assertThat(sim.await(seen, FrangipaniWorld.LIMIT)).isEqualTo("old");
  }

  @Test
  void rewrittenFilesShareAWriteBackAndItsRecordStaysSmall() {
    IntStream.range(0, 60).forEach(i -> append("w1", "/" + i, OLD));
    sync("w1");
    long before = on("w1", FrangipaniClient::status).writeBacks();
    List<Put> log =
        messagesOf(
                () -> {
                  IntStream.range(0, 60).forEach(i -> rewrite("/" + i, 0, NEW));
                  sync("w1");
                })
            .stream()
            .flatMap(sent -> (sent instanceof Write write ? write.puts() : List.<Put>of()).stream())
            .filter(put -> Layout.regionOf(put.block()) == Layout.Region.LOG)
            .toList();
    assertThat(on("w1", FrangipaniClient::status).writeBacks() - before).isBetween(2L, 3L);
    assertThat(log).allMatch(put -> put.block() % Layout.LOG_BLOCKS < 36, "2 MiB and one write");
  }

  private void rewrite(String path, long kept, String text) {
    OpenFile file = open("w1", path);
    on("w1", fs -> fs.truncate(file, kept, false));
    on("w1", fs -> fs.append(file, UTF_8.encode(text)).thenCompose(end -> fs.close(file)));
  }

  private void crashAtEachWrite(Consumer<String> work) {
    Set<Boolean> survived = new HashSet<>();
    for (int lost = 0; ; lost++) {
      String top = "/" + lost;
      on("w1", fs -> fs.mkdir(top, 0755));
      List.of("/f", "/g").forEach(name -> append("w1", top + name, OLD));
      sync("w1");
      Map<String, String> before = contents(on("w1", CompletableFuture::completedFuture), top);
      work.accept(top);
      Map<String, String> after = contents(on("w1", CompletableFuture::completedFuture), top);
      if (syncsWithout(lost)) {
        assertThat(survived).as("crashes before and after the commit").hasSize(2);
        return;
      }
      on("w3", fs -> fs.snapshot("amid"));
      sim.node("w1").crash();
      world.filter = (from, message) -> true;
      Map<String, String> left = contents(on("w2", CompletableFuture::completedFuture), top);
      assertThat(left).as("without write %s", lost).isIn(before, after);
      survived.add(left.equals(after));
      assertSound("w2");
      assertSnapshotHas(top, left);
      sim.node("w1").restart();
    }
  }

  /** False if w1's write-back has so many writes; that one is lost, also when it is repeated. */
  private boolean syncsWithout(int lost) {
    List<List<Long>> writes = new ArrayList<>();
    world.filter =
        (from, message) -> {
          if (from.equals("w1")
              && message instanceof Request request
              && request.access() instanceof Write) {
            List<Long> id = List.of((long) request.partition(), request.number());
            if (!writes.contains(id)) {
              writes.add(id);
            }
            return writes.indexOf(id) != lost;
          }
          return true;
        };
    CompletableFuture<Void> synced = world.on("w1", FrangipaniClient::sync).toCompletableFuture();
    sim.runUntil(() -> synced.isDone() || writes.size() > lost, FrangipaniWorld.LIMIT);
    sim.runFor(Duration.ofMillis(50));
    return synced.isDone();
  }

  private void assertSnapshotHas(String top, Map<String, String> expected) {
    FrangipaniClient snapshot =
        on("w3", fs -> CompletableFuture.completedFuture(fs.mountSnapshot("amid")));
    assertThat(contents(snapshot, top)).isEqualTo(expected);
    assertThat(on("w3", fs -> new Fsck(fs, blocks -> {}).check("amid")).found()).isEmpty();
    on("w3", fs -> snapshot.unmount().thenCompose(gone -> fs.deleteSnapshot("amid")));
  }

  /** Each file as its runs of equal bytes, such as {@code 5 o, 70000 n}. */
  private Map<String, String> contents(FrangipaniClient files, String top) {
    Map<String, String> all = new TreeMap<>();
    for (DirectoryEntry entry : sim.await(files.list(top, 0), FrangipaniWorld.LIMIT).entries()) {
      String text = sim.await(read(files, top + "/" + entry.name()), FrangipaniWorld.LIMIT);
      List<String> runs = new ArrayList<>();
      for (int from = 0, to = 1; from < text.length(); to++) {
        if (to == text.length() || text.charAt(to) != text.charAt(from)) {
          runs.add((to - from) + " " + (text.charAt(from) == 0 ? "zeros" : text.charAt(from)));
          from = to;
        }
      }
      all.put(entry.name(), String.join(", ", runs));
    }
    return all;
  }
}
