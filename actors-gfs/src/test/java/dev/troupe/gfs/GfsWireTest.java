package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.WholeCheckpoints;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoTables;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What the master has on disk is read for ever: the ids of classes are in {@code
 * src/test/resources/wire/ids}, the bytes of the first version of events and checkpoints in {@code
 * wire/master-v1}.
 *
 * <p>{@code -Dgfs.rewrite-wire=true} adds ids and samples that are missing there; lines that are
 * there are never written again but by hand.
 */
class GfsWireTest {

  private static final Path IDS = Path.of("src/test/resources/wire/ids");
  private static final Path SAMPLES = Path.of("src/test/resources/wire/master-v1");
  private static final KryoCodec CODEC = KryoCodec.of(new GfsKryo(), new NetKryo());

  private static Map<String, Object> samples() {
    FileStatus file =
        new FileStatus("/a/ü", 7, FileKind.PLAIN, 9, 1, 1 << 20, 3, 1_700_000_000_000L);
    List<GfsEvent> events =
        List.of(
            new GfsEvent.FolderMade("/a"),
            new GfsEvent.DraftOpened(7, 1 << 20, 3),
            new GfsEvent.RecordsCreated(8, "/a/log", 1 << 26, 2),
            new GfsEvent.ChunkAdded(7, 70),
            new GfsEvent.VersionRaised(70, 1, List.of()),
            new GfsEvent.VersionSettled(70, 1, List.of()),
            new GfsEvent.Published(7, "/a/ü", 9),
            new GfsEvent.DraftDropped(9),
            new GfsEvent.Deleted("/b"),
            new GfsEvent.Renamed("/a", "/c"),
            new GfsEvent.Forgotten(List.of(9L, 10L)),
            new GfsEvent.Answered("n1", "gfs-client-1", 5, new GfsMessage.Status(5, file)),
            new GfsEvent.Answered("n1", "gfs-client-1", 6, new GfsMessage.Done(6)),
            new GfsEvent.Answered(
                "n1", "c", 7, new GfsMessage.Refused(7, Refusal.NOT_FOUND, "there is no /x")));
    Map<String, Object> samples = new LinkedHashMap<>();
    samples.put("batch", new GfsEvent.Batch(1_700_000_000_001L, events));
    Metadata state =
        Metadata.EMPTY.after(
            new GfsEvent.Batch(
                1_700_000_000_002L,
                List.of(
                    events.get(0),
                    events.get(1),
                    events.get(2),
                    events.get(3),
                    events.get(4),
                    events.get(5),
                    events.get(6),
                    events.get(11))));
    samples.put("checkpoint", WholeCheckpoints.of(state));
    return samples;
  }

  private static List<String> ids() {
    return KryoTables.lines(
        CODEC.rows().stream().filter(row -> row.module().equals(GfsKryo.class.getName())).toList());
  }

  private static void add(Path file, List<String> lines) throws IOException {
    List<String> all = new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
    lines.stream().filter(line -> !all.contains(line)).forEach(all::add);
    all.sort(null);
    Files.write(file, all);
  }

  @Test
  void whatWasWrittenOnceIsReadForEver() throws IOException {
    Map<String, Object> samples = samples();
    if (Boolean.getBoolean("gfs.rewrite-wire")) {
      add(IDS, ids());
      if (!Files.exists(SAMPLES)) {
        List<String> lines = new ArrayList<>();
        samples.forEach(
            (name, sample) ->
                lines.add(name + " " + HexFormat.of().formatHex(CODEC.toBytes(sample))));
        Files.write(SAMPLES, lines);
      }
    }
    assertThat(ids()).containsAll(Files.readAllLines(IDS));
    for (String line : Files.readAllLines(SAMPLES)) {
      String[] parts = line.split(" ", 2);
      assertThat(CODEC.fromBytes(HexFormat.of().parseHex(parts[1])))
          .as(parts[0])
          .usingRecursiveComparison()
          .ignoringFields("handleBounds") // younger than the samples
          .isEqualTo(samples.get(parts[0]));
    }
  }

  @Test
  void anOrderToCopyFromAMasterOfRelease03IsForAnyLife() {
    String bytes = "d602141d000000096eb1686f73f4026766f302040608096eb1686f73f4026766f30a0c0e";
    Address node = new Address("n1", "host", 1, "gfs");

    assertThat(CODEC.fromBytes(HexFormat.of().parseHex(bytes)))
        .isEqualTo(new GfsMessage.CopyReplica(node, 1, 2, 3, 4, node, 5, 6, 7, 0));
  }
}
