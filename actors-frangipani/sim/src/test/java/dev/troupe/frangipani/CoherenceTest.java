package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Revoke;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.PetalMessage.Read;
import dev.troupe.kryo.KryoMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoherenceTest extends Scene {

  CoherenceTest() {
    super(oneServer());
  }

  @Test
  void workOnOwnFilesSendsNoMessageOnceCached() {
    Runnable work =
        () -> {
          on("w1", fs -> fs.mkdir("/own", 0755));
          append("w1", "/own/a", "x".repeat(200_000));
          on("w1", fs -> fs.rename("/own/a", "/own/b", true));
          assertThat(read("w1", "/own/b")).hasSize(200_000);
          assertThat(names("w1", "/own")).containsExactly("b");
          on("w1", fs -> fs.delete("/own/b").thenCompose(gone -> fs.delete("/own")));
        };
    assertThat(messagesOf(work)).isNotEmpty();
    sim.runFor(FrangipaniWorld.LEASE.multipliedBy(2));
    assertThat(messagesOf(() -> IntStream.range(0, 20).forEach(i -> work.run()))).isEmpty();
  }

  @Test
  void aContendedOperationTakesTwoRoundTripsOfTheLockService() {
    append("w1", "/f", "");
    on("w2", fs -> fs.stat("/f", false));
    on("w1", fs -> fs.setAttributes("/f", false, Attributes.ofMode(0600)));
    List<KryoMessage> sent =
        messagesOf(() -> on("w2", fs -> fs.setAttributes("/f", false, Attributes.ofMode(0640))));
    assertThat(sent)
        .map(message -> message.getClass().getSimpleName())
        .containsExactly("Request", "Revoke", "Write", "Write", "Release", "Grant");
  }

  @Test
  void aReaderGetsASmallFileWithTheGrantAndReadsTheRestOfALargeOne() {
    append("w1", "/small", "few bytes");
    append("w1", "/large", "x".repeat(100_000));
    assertThat(messagesOf(() -> assertThat(read("w2", "/small")).isEqualTo("few bytes")))
        .noneMatch(Read.class::isInstance);
    assertThat(messagesOf(() -> assertThat(read("w2", "/large")).isEqualTo("x".repeat(100_000))))
        .anyMatch(Read.class::isInstance);
  }

  @Test
  void aBusyHolderWorksOnDuringOneWriteBackAndThenLetsGo() {
    OpenFile file = open("w1", "/f");
    AtomicBoolean stop = new AtomicBoolean();
    AtomicInteger changes = new AtomicInteger();
    AtomicInteger atRevoke = new AtomicInteger();
    world.filter =
        (from, message) -> {
          if (message instanceof Packet packet
              && packet.steps().contains(new Revoke(Layout.inode(file.inode), Mode.SHARED))) {
            atRevoke.set(changes.get());
          }
          return true;
        };
    world.on("w1", fs -> appendUntil(stop, fs, file, changes));
    long seen = on("w2", fs -> fs.stat("/f", false)).size();
    stop.set(true);
    assertThat(seen).isBetween(atRevoke.get() + 300L, 50_000L);
  }

  private static CompletionStage<Void> appendUntil(
      AtomicBoolean stop, FrangipaniClient fs, OpenFile file, AtomicInteger count) {
    return stop.get() || count.incrementAndGet() > 100_000
        ? CompletableFuture.completedFuture(null)
        : fs.append(file, ByteBuffer.allocate(1))
            .thenCompose(end -> appendUntil(stop, fs, file, count));
  }

  @Test
  void aWriterDowngradesForAReaderAndKeepsItsCache() {
    append("w1", "/f", "one");
    assertThat(read("w2", "/f")).isEqualTo("one");
    assertThat(messagesOf(() -> assertThat(read("w1", "/f")).isEqualTo(read("w2", "/f"))))
        .isEmpty();
  }

  @Test
  void aDeletedFileStaysForItsReaderElsewhereAndIsFreedThoughItsDeleterDies() {
    append("w1", "/f", "kept");
    OpenFile file = open("w2", "/f");
    on("w1", fs -> fs.delete("/f"));
    append("w1", "/g", "another");
    sync("w1");
    sim.node("w1").crash();
    sim.runFor(FrangipaniWorld.LEASE.multipliedBy(3));
    assertThat(this.<String>on("w2", fs -> read(fs, file))).isEqualTo("kept");
    assertThat(assertSound("w3").files()).isEqualTo(2);
    on("w2", fs -> fs.close(file));
    sim.runFor(FrangipaniWorld.LEASE.multipliedBy(2));
    sync("w2");
    assertThat(assertSound("w3").files()).isEqualTo(1);
  }

  @Test
  void aListingHasEachOldNameOnceWhileTheDirectoryGrows() {
    append("w1", "/old", "");
    IntConsumer link = i -> on("w1", fs -> fs.link(i < 1500 ? "/old" + i : "/new" + i, "/old"));
    IntStream.range(0, 1500).forEach(link);
    List<String> seen = new ArrayList<>();
    int made = 1500;
    for (OptionalLong cursor = OptionalLong.of(0); cursor.isPresent(); made += 300) {
      long at = cursor.getAsLong();
      Listing page = on("w2", fs -> fs.list("/", at));
      page.entries().forEach(entry -> seen.add(entry.name()));
      cursor = page.next();
      IntStream.range(made, made + 300).forEach(link);
    }
    assertThat(seen)
        .doesNotHaveDuplicates()
        .filteredOn(name -> name.startsWith("old"))
        .hasSize(1501);
    assertSound("w1");
  }

  @Test
  void anAdvisoryLockEndsWithItsLease() {
    OpenFile first = open("w1", "/f");
    OpenFile second = open("w2", "/f");
    assertThat(this.<Boolean>on("w1", fs -> fs.tryLock(first, 0, 10, false))).isTrue();
    assertThat(this.<Boolean>on("w2", fs -> fs.tryLock(second, 9, 11, true))).isFalse();
    sim.node("w1").crash();
    sim.runFor(FrangipaniWorld.LEASE.multipliedBy(2));
    assertThat(this.<Boolean>on("w2", fs -> fs.tryLock(second, 9, 11, true))).isTrue();
  }

  @Test
  void ownFilesInASharedDirectoryCostNoMessageEither() {
    Runnable work =
        () -> IntStream.range(0, 8).forEach(i -> append("w" + (1 + i % 2), "/" + i % 2, "x"));
    work.run();
    assertThat(messagesOf(work)).isEmpty();
  }

  @Test
  void anInodeThatAnotherWorkstationHasFreedIsUsedAgain() {
    IntConsumer make = i -> on("w1", fs -> fs.symlink("/" + i, "x"));
    IntStream.range(0, Segment.INODES + 9).forEach(make);
    long freed = on("w2", fs -> fs.stat("/0", false)).inode();
    on("w2", fs -> fs.delete("/0"));
    IntStream.range(Segment.INODES + 9, 2 * Segment.INODES + 9).forEach(make);
    assertThat(
            this.<Boolean>on(
                "w1", fs -> fs.run("inode", tx -> tx.inode(freed, Mode.SHARED).isFree())))
        .isFalse();
  }

  @Test
  void theFilesOfAListingComeInBatches() {
    IntStream.range(0, 200).forEach(i -> append("w1", "/" + i, ""));
    List<KryoMessage> sent =
        messagesOf(() -> names("w2", "/").forEach(name -> on("w2", fs -> fs.delete("/" + name))));
    assertThat(sent).filteredOn(Read.class::isInstance).hasSizeLessThan(20);
  }
}
