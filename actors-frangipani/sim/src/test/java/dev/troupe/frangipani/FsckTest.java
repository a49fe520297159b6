package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Holes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.vfs.SpecialCalls;
import dev.troupe.frangipani.workstation.Directory;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.Operation;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FsckTest extends Scene {

  FsckTest() {
    super(oneServer());
  }

  @BeforeEach
  void makeFiles() {
    on("w1", fs -> fs.mkdir("/d", 0755).thenCompose(made -> fs.mkdir("/d/sub", 0755)));
    List.of("/d/sub/deep", "/d/f", "/a", "/b", "/c", "/e", "/good")
        .forEach(path -> append("w1", path, path));
    sync("w1");
  }

  private static Inode edit(Transaction tx, String path) {
    return tx.edit(Lookup.ofName(tx, path, Mode.EXCLUSIVE).existing());
  }

  private List<Finding> repair() {
    Fsck.Report report = on("w2", fs -> new Fsck(fs, blocks -> {}).repair());
    assertThat(report.left()).isEmpty();
    assertThat(on("w2", FrangipaniClient::map).snapshots().taken()).isEmpty();
    return report.found();
  }

  @Test
  void itNamesAndRepairsEachKindOfFault() {
    on(
        "w1",
        fs ->
            fs.change(
                "harm",
                tx -> {
                  edit(tx, "/a").links = 3;
                  edit(tx, "/a").holes = Holes.NONE.with(0, 1);
                  edit(tx, "/b").size = 1;
                  tx.put(new Inode(edit(tx, "/c").block));
                  edit(tx, "/e").links = 0;
                  Directory.remove(tx, edit(tx, "/"), "e");
                  edit(tx, "/d/sub").size = 0;
                  Directory.remove(tx, edit(tx, "/"), "d");
                }));
    sync("w1");
    List<Finding> found = repair();
    assertThat(found)
        .map(Finding::kind)
        .containsAll(EnumSet.complementOf(EnumSet.of(Finding.Kind.DAMAGED_BLOCK)));
    assertThat(found).map(Finding::toString).contains("/a: it has 1 names, and counts 3");
    assertThat(names("w3", "/")).containsExactly("a", "b", "good", "lost+found");
    assertThat(read("w3", "/lost+found/" + names("w3", "/lost+found").get(0) + "/sub/deep"))
        .isEqualTo("/d/sub/deep");
  }

  @ParameterizedTest
  @CsvSource({"/d, INODE, 7", "/d, BUCKET, 7", "/d, SEGMENT, 7", "/, INODE, 7", "/a, INODE, 6"})
  void itSavesAllOtherFilesWhenABlockIsGarbage(String path, Layout.Region region, long files) {
    long inode = on("w1", fs -> fs.stat(path, false)).inode();
    long block =
        Map.of(
                Layout.Region.INODE,
                Layout.inode(inode),
                Layout.Region.BUCKET,
                Layout.bucket(inode, 0),
                Layout.Region.SEGMENT,
                Layout.segmentOf(inode))
            .get(region);
    sim.await(world.remount("w1"), FrangipaniWorld.LIMIT);
    world
        .disks
        .values()
        .forEach(
            disk ->
                disk.versions.replaceAll(
                    (key, version) ->
                        key.block() == block ? version.with("garbage".getBytes(UTF_8)) : version));
    assertThat(repair()).map(Finding::kind).startsWith(Finding.Kind.DAMAGED_BLOCK);
    append("w1", "/new", "");
    assertThat(assertSound("w1").files()).isEqualTo(files + 1);
  }

  @Test
  void itLeavesADiskAloneThatALaterReleaseHasWritten() {
    on("w1", fs -> fs.change("mark", tx -> tx.raiseFormat(Metadata.EXTENDED + 1)));
    sync("w1");
    assertThat(failure("w2", fs -> new Fsck(fs, blocks -> {}).repair())).isEqualTo(Reason.INVALID);
  }

  @Test
  void theFirstBlockOfALaterFormatBringsTheMarkThatStopsAnOlderChecker() {
    Operation<Inode> mark = tx -> tx.inode(FormatMark.INODE, Mode.SHARED);
    assertThat(on("w2", fs -> fs.run("mark", mark)).isFree()).isTrue();
    on("w1", fs -> new SpecialCalls(fs).mknod("/fifo", FileKind.FIFO, 0600, 0));
    Inode raised = on("w2", fs -> fs.run("mark", mark));
    assertThat(List.of(raised.format(), raised.links, raised.buckets)).containsExactly(1, 1, -2);
    assertThat(assertSound("w2").files()).isEqualTo(8);
  }

  @Test
  void itDeletesTheSnapshotOfACheckThatWasKilled() {
    world.on("w3", fs -> new Fsck(fs, blocks -> {}).check());
    sim.runUntil(() -> !world.watch.map().snapshots().taken().isEmpty(), FrangipaniWorld.LIMIT);
    sim.node("w3").crash();
    sim.runFor(FrangipaniWorld.LEASE.multipliedBy(2));
    assertThat(repair()).isEmpty();
  }
}
