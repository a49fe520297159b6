package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.rescue.LostChange;
import dev.troupe.frangipani.vfs.SpecialCalls;
import dev.troupe.frangipani.workstation.WriteBack;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Freezes w1 beyond its lease, and checks which of its changes stay. */
@Tag("slow")
class ReclaimTest extends Scene {
  private void freezeWhile(Runnable others) {
    long recovered = world.watch.counts().of("logs recovered");
    sim.node("w1").pause();
    world.filter = (from, message) -> true;
    sim.runUntil(
        () -> world.watch.counts().of("logs recovered") > recovered, FrangipaniWorld.LIMIT);
    others.run();
    sim.node("w1").resume();
  }

  private void mkdirs(String... paths) {
    List.of(paths).forEach(path -> on("w1", fs -> fs.mkdir(path, 0755)));
    sync("w1");
  }

  private Reason write(OpenFile file, String text) {
    return failure("w1", fs -> fs.append(file, UTF_8.encode(text)));
  }

  private List<String> savedPaths() {
    return world.rescue.saved.stream().map(LostChange::path).toList();
  }

  @Test
  void changesOpenFilesAndAdvisoryLocksGoOn() {
    append("w1", "/old", "a long text");
    append("w1", "/gone", "text");
    sync("w1");
    OpenFile old = open("w1", "/old");
    on("w1", fs -> fs.truncate(old, 1, false).thenCompose(cut -> fs.truncate(old, 3, true)));
    on("w1", fs -> fs.tryLock(old, 0, 1, false));
    on("w1", fs -> fs.delete("/gone"));
    append("w1", "/new", "closed");

    freezeWhile(() -> assertThat(names("w2", "/")).containsExactly("gone", "old"));
    assertThat(write(old, "more")).isNull();
    sync("w1");
    OpenFile rival = open("w2", "/old");
    assertThat(this.<Boolean>on("w2", fs -> fs.tryLock(rival, 0, 1, false))).isFalse();
    sim.node("w1").crash();

    assertThat(names("w2", "/")).containsExactly("new", "old");
    assertThat(read("w2", "/new")).isEqualTo("closed");
    assertThat(read("w2", "/old")).isEqualTo("a\0\0more");
    assertSound("w2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSocketIsKeptWithTheFormatMarkWhoeverRaisesItFirst(boolean other) {
    mkdirs("/mine", "/theirs");
    on("w1", fs -> new SpecialCalls(fs).mknod("/mine/s", FileKind.SOCKET, 0600, 0));
    freezeWhile(
        () -> {
          if (other) {
            on("w2", fs -> new SpecialCalls(fs).mknod("/theirs/s", FileKind.SOCKET, 0600, 0));
          }
        });
    sync("w1");
    assertThat(names("w3", "/mine")).containsExactly("s");
    Inode mark = on("w3", fs -> fs.run("mark", tx -> tx.inode(FormatMark.INODE, Mode.SHARED)));
    assertThat(mark.isFree()).isFalse();
    assertSound("w3");
  }

  @Test
  void lostAttributesAreSavedWithTheirValues() {
    append("w1", "/f", "text");
    sync("w1");
    on("w1", fs -> fs.setAttributes("/f", false, Attributes.ofMode(0751)));
    on(
        "w1",
        fs -> new SpecialCalls(fs).addXattrs("/f", Map.of("user.a", ByteString.fromInts(255))));

    freezeWhile(() -> append("w2", "/f", "theirs"));

    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
    assertThat(world.rescue.saved)
        .extracting(LostChange::what)
        .containsExactly("its new name or attributes (mode 751, user.a=0s/w==)");
  }

  @Test
  void onlyWhatAnotherHasChangedIsSavedLocally() {
    mkdirs("/mine", "/ours");
    append("w1", "/mine/f", "kept");
    append("w1", "/ours/f", "saved");
    OpenFile kept = open("w1", "/mine/f");
    OpenFile lost = open("w1", "/ours/f");

    freezeWhile(() -> append("w2", "/ours/f", "theirs"));

    assertThat(write(kept, "!")).isNull();
    assertThat(write(lost, "!")).isEqualTo(Reason.LEASE_LOST);
    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
    assertThat(read("w3", "/mine/f")).isEqualTo("kept!");
    assertThat(read("w3", "/ours/f")).isEqualTo("theirs");
    assertThat(savedPaths()).containsExactlyInAnyOrder("/ours", "/ours/f");
    assertThat(world.rescue.saved.stream().flatMap(change -> change.copy().stream()))
        .singleElement()
        .matches(LostChange.Copy::isWhole)
        .satisfies(copy -> assertThat(copy.pages().get(0L)).asString(UTF_8).isEqualTo("saved"));
    assertSound("w3");
  }

  @ParameterizedTest
  @EnumSource(names = {"LOG", "DATA", "BUCKET", "INODE"})
  void aWriteBackUnderWayIsCompleted(Layout.Region stalled) {
    append("w1", "/f", "x".repeat(WriteBack.FEW_BYTES + 1));
    stallWriteBack("w1", to(stalled));
    append("w1", "/f", "tail");

    freezeWhile(() -> {});
    sync("w1");

    assertThat(read("w2", "/f")).hasSize(WriteBack.FEW_BYTES + 5).endsWith("xtail");
    assertSound("w2");
  }

  @Test
  void aWriteBackThatHasCountedIsNoLossWhenOthersBuildOnIt() {
    append("w1", "/f", "x".repeat(WriteBack.FEW_BYTES + 1));
    stallWriteBack("w1", to(Layout.Region.BUCKET));

    freezeWhile(() -> append("w2", "/g", "theirs"));
    sync("w1");

    assertThat(names("w3", "/")).containsExactly("f", "g");
    assertThat(savedPaths()).isEmpty();
  }

  @Test
  void aNewWorkstationLeavesTheInodesOfAFrozenOneAlone() {
    mkdirs("/mine", "/theirs");
    append("w1", "/mine/f", "kept");

    freezeWhile(
        () -> {
          sim.await(world.remount("w2"), FrangipaniWorld.LIMIT);
          append("w2", "/theirs/f", "new");
        });
    sync("w1");

    assertThat(read("w3", "/mine/f")).isEqualTo("kept");
  }

  @Test
  void twoMovesOfDirectoriesFormNoCycle() {
    mkdirs("/x", "/x/a", "/x/a/d", "/y", "/y/b", "/y/b/c");
    on("w1", fs -> fs.rename("/x/a", "/y/b/c/a", false));

    freezeWhile(() -> on("w2", fs -> fs.rename("/y/b", "/x/a/d/b", false)));

    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
    assertThat(names("w1", "/x/a/d/b")).containsExactly("c");
    assertSound("w1");
  }

  @Test
  void aFileThatAnotherHasOpenedIsNotFreed() {
    append("w1", "/f", "text");
    sync("w1");
    on("w1", fs -> fs.delete("/f"));
    OpenFile[] theirs = new OpenFile[1];

    freezeWhile(() -> theirs[0] = open("w2", "/f"));

    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
    assertThat(this.<String>on("w2", fs -> read(fs, theirs[0]))).isEqualTo("text");
  }

  @Test
  void aLostAdvisoryLockFailsItsFileAndThoseThatItMayHaveGuarded() {
    OpenFile lock = open("w1", "/lock");
    OpenFile guarded = open("w1", "/guarded");
    OpenFile other = open("w1", "/other");
    OpenFile ownLock = open("w1", "/own");
    on("w1", fs -> fs.tryLock(lock, 0, 1, false));
    on("w1", fs -> fs.tryLock(ownLock, 0, 1, false));
    sync("w1");

    freezeWhile(
        () -> {
          OpenFile rival = open("w2", "/lock");
          assertThat(this.<Boolean>on("w2", fs -> fs.tryLock(rival, 0, 1, false))).isTrue();
          append("w2", "/guarded", "theirs");
          append("w2", "/own", "theirs");
        });

    assertThat(write(lock, "!")).isEqualTo(Reason.LEASE_LOST);
    assertThat(write(guarded, "!")).isEqualTo(Reason.LEASE_LOST);
    assertThat(write(other, "!")).isNull();
    assertThat(write(ownLock, "!")).isNull();
  }

  @Test
  void aWitnessFailsOnlyAfterALoss() {
    OpenFile witness = on("w1", FrangipaniClient::openWitness);
    append("w1", "/f", "kept");
    freezeWhile(() -> {});
    assertThat(failure("w1", fs -> fs.stat(witness))).isNull();

    append("w1", "/f", "lost");
    freezeWhile(() -> append("w2", "/f", "theirs"));
    assertThat(failure("w1", fs -> fs.stat(witness))).isEqualTo(Reason.LEASE_LOST);
  }

  @Test
  void anUnmountReclaimsFirst() {
    append("w1", "/f", "kept");
    freezeWhile(() -> world.remount("w1"));
    sim.runFor(FrangipaniWorld.LEASE);

    assertThat(read("w2", "/f")).isEqualTo("kept");
  }

  @Test
  void anUnmountWithoutAClusterSavesLocally() {
    append("w1", "/f", "saved");
    world.filter = (from, message) -> !from.equals("w1");

    assertThat(failure("w1", FrangipaniClient::unmount)).isEqualTo(Reason.LEASE_LOST);
    assertThat(savedPaths()).contains("/f");
  }

  @Test
  void aPauseDoesNotCountAgainstTheLimitOfACall() {
    append("w1", "/f", "kept");
    world.filter = (from, message) -> !from.equals("w1");
    CompletionStage<Void> synced = world.on("w1", FrangipaniClient::sync);
    sim.runFor(Duration.ofMillis(10));

    freezeWhile(() -> sim.runFor(Duration.ofSeconds(4)));

    sim.await(synced, FrangipaniWorld.LIMIT);
    assertThat(read("w2", "/f")).isEqualTo("kept");
  }
}
