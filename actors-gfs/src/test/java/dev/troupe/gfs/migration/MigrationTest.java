package dev.troupe.gfs.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsKryo;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.VolatileState;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkHolders;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.metadata.WholeCheckpoints;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import dev.troupe.net.audit.Audit;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The logs of earlier releases replay to the state that they had. */
class MigrationTest {

  record Batch(long millis, List<Object> events) {}

  record Raised(long handle, long version) {}

  record Settled(long handle, long version) {}

  record Status(
      String path,
      long fileId,
      FileKind kind,
      long length,
      int chunks,
      long chunkSize,
      int replication,
      long modifiedMillis) {}

  record Checkpoint(
      List<WholeCheckpoint.Folder> folders,
      List<WholeCheckpoint.File> files,
      List<ChunkEntry> chunks,
      List<GivenAnswers.Given> answers,
      long lastFileId,
      long lastHandle) {}

  /** The records as they were then. */
  private static final class FormerKryo implements KryoModule {
    @Override
    public int firstId() {
      return 300;
    }

    @Override
    public int lastId() {
      return 379;
    }

    @Override
    public void register(KryoTable table) {
      table.add(300, Status.class);
      table.add(301, FileKind.class);

      table.add(360, Batch.class);
      table.add(370, Raised.class);
      table.add(371, Settled.class);
      table.add(373, Checkpoint.class);
      table.add(374, WholeCheckpoint.Folder.class);
      table.add(375, NamespacePath.class);
      table.add(376, WholeCheckpoint.File.class);
      table.add(377, ChunkEntry.class);
      table.add(378, GivenAnswers.Given.class);
      table.add(379, GivenAnswers.Key.class);
    }
  }

  private static final KryoCodec CODEC = KryoCodec.of(new GfsKryo(), new NetKryo());
  private static final KryoCodec FORMER = KryoCodec.of(new FormerKryo(), new NetKryo());

  private static final GfsEvent.Batch NEWER =
      new GfsEvent.Batch(
          5,
          List.of(
              new GfsEvent.RetirementBegun("n1"),
              new GfsEvent.VersionRaised(70, 2, List.of("n2")),
              new GfsEvent.VersionSettled(70, 2, List.of("n1", "n2"))));

  private static Metadata formerState() {
    return Metadata.EMPTY.after(
        new GfsEvent.Batch(
            1,
            List.of(
                new GfsEvent.DraftOpened(7, 1 << 20, 1),
                new GfsEvent.ChunkAdded(7, 70),
                new GfsEvent.VersionRaised(70, 1, List.of()),
                new GfsEvent.VersionSettled(70, 1, List.of()),
                new GfsEvent.Published(7, "/a", 9))));
  }

  @Test
  void aBatchWithoutHoldersAndRetirementsIsRead() {
    byte[] stored = FORMER.toBytes(new Batch(5, List.of(new Raised(70, 2), new Settled(70, 2))));

    assertThat(CODEC.fromBytes(stored))
        .isEqualTo(
            new GfsEvent.Batch(
                5,
                List.of(
                    new GfsEvent.VersionRaised(70, 2, List.of()),
                    new GfsEvent.VersionSettled(70, 2, List.of()))));
  }

  @Test
  void theMarkOfAnUpgradeChangesNothingAndRetirementsCountFromTheirOwnList() {
    Metadata before = formerState();
    byte[] stored =
        CODEC.toBytes(
            new GfsEvent.Batch(
                5, List.of(new Upgraded()), List.of(new GfsEvent.RetirementBegun("n1"))));

    Metadata after = before.after((GfsEvent.Batch) CODEC.fromBytes(stored));

    assertThat(after.names()).isSameAs(before.names());
    assertThat(after.holders().retiring()).containsExactly("n1");
  }

  @Test
  void aWholeCheckpointHasChunksHoldersAndRetirements() {
    Metadata state = formerState().after(NEWER);
    byte[] bytes = CODEC.toBytes(WholeCheckpoints.of(state));

    assertThat(((Checkpoint) FORMER.fromBytes(bytes)).chunks()).containsExactly(state.chunk(70));
    ChunkHolders read = ((WholeCheckpoint) CODEC.fromBytes(bytes)).state().holders();
    assertThat(read.of(state.chunk(70))).containsExactly("n1", "n2");
    assertThat(read.retiring()).containsExactly("n1");
  }

  @Test
  void aLoggedStatusWithoutAttributesIsRead() {
    Status former = new Status("/a", 7, FileKind.PLAIN, 9, 1, 1024, 3, 5);

    assertThat(CODEC.fromBytes(FORMER.toBytes(former)))
        .isEqualTo(new FileStatus("/a", 7, FileKind.PLAIN, 9, 1, 1024, 3, 5));
  }

  @Test
  void theHoldersOfFormerChunksAreLearnedAndUntilThenNobodyMayLeave() {
    Address master = new Address("n0", "", 0, GfsActors.MASTER);
    VolatileState active =
        new VolatileState(
            GfsSettings.of(ConfigFactory.load()),
            Peers.NONE,
            master,
            new Random(1),
            new Audit(),
            0);
    Turn turn = new Turn(formerState(), Duration.ofSeconds(1).toNanos(), 1);
    active.take(turn, new OperatorMessage.Retire(master, 1, "n2"));
    active.tick(turn);
    assertThat(active.status(turn).retiring().get(0).mayLeave()).isFalse();

    Address holder = new Address("n1", "", 0, GfsActors.CHUNK_SERVER);
    List<ReplicaReport> replicas = List.of(new ReplicaReport(70, 1, 9));
    active.take(turn, new GfsMessage.Register(holder, 1, "", 0, true, replicas));
    active.tick(turn);

    assertThat(turn.state().holders().of(turn.state().chunk(70))).containsExactly("n1");
    assertThat(active.status(turn).retiring().get(0).mayLeave()).isTrue();
  }
}
