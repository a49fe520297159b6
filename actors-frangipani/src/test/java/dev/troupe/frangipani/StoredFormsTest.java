package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.frangipani.workstation.Directory;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.NetKryo;
import dev.troupe.testkit.forms.StoredForms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What journals and the virtual disk hold stays readable. {@code -Dforms.rewrite=true} renews the
 * file.
 */
class StoredFormsTest {
  private static final Path FORMS = Path.of("src/test/resources/forms.txt");

  @Test
  void eachFormBeginsAsItDid() throws IOException {
    List<String> now =
        new ArrayList<>(
            KryoCodec.of(new FrangipaniKryo(), new NetKryo()).rows().stream()
                .filter(row -> row.type().getName().startsWith(getClass().getPackageName()))
                .map(row -> StoredForms.of(row.id(), row.type()))
                .toList());
    Inode inode = new Inode(Layout.inode(7));
    inode.begin(FileKind.DIRECTORY, 2, 0755, Instant.ofEpochSecond(3, 4));
    inode.buckets = 1000;
    inode.ranges = List.of(new Inode.Range(5, 6, 7, 8, true));
    Bucket bucket = new Bucket(Directory.blockOf(inode, "für"));
    bucket.add(new DirectoryEntry("für", 9, FileKind.FILE));
    List<Put> blocks =
        Stream.of(inode, bucket, new Segment(0))
            .map(block -> new Put(block.block, block.encode()))
            .toList();
    Put log =
        new LogRecord(
                1,
                3,
                blocks,
                List.of(Layout.cut(9, 70_000, 200_000)),
                List.of(9L),
                List.of(),
                Optional.empty())
            .blocks(5)
            .get(0);
    PetalMap map =
        new PetalMap(1, 1, List.of(), Collections.nCopies(256, null), null, null, Optional.empty());
    now.add(
        "block %x in partition %s: %s"
            .formatted(
                log.block(), map.partitionOf(log.block()), HexFormat.of().formatHex(log.bytes())));
    assertThat(StoredForms.changed(FORMS, now)).isEmpty();
  }

  /** So a recoverer that knows only the first three lists replays those. */
  @Test
  void dataAndUndoFollowTheOtherListsOfARecord() {
    List<Cut> cuts = List.of(Layout.cut(9, 70_000, 200_000));
    LogRecord plain =
        new LogRecord(1, 3, List.of(), cuts, List.of(9L), List.of(), Optional.empty());
    List<Put> data = List.of(new Put(Layout.data(9, 0), new byte[] {7}));
    LogRecord full = new LogRecord(1, 3, List.of(), cuts, List.of(9L), data, Optional.of(cuts));
    byte[] head = plain.blocks(5).get(0).bytes();
    byte[] whole = full.blocks(5).get(0).bytes();
    assertThat(HexFormat.of().formatHex(whole))
        .isEqualTo(
            HexFormat.of().formatHex(head)
                + "00000001 0000000980000000 00000001 07".replace(" ", "")
                + "00000001 0000000980000001 00001170 0000000980000004".replace(" ", ""));
    assertThat(LogRecord.of(List.of(head))).hasValue(plain);
    assertThat(LogRecord.of(List.of(whole)).orElseThrow())
        .usingRecursiveComparison()
        .isEqualTo(full);
  }
}
