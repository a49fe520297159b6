package dev.troupe.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.DiskStateMachine;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.log.SessionLimits;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.session.SessionTable;
import dev.troupe.raft.snapshot.CheckpointFiles;
import dev.troupe.raft.snapshot.SnapshotFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checkpoints as they are taken, sent and opened. */
class CheckpointsTest {
  private static final int TABLE = 5_000;

  @TempDir Path dir;
  private final SessionTable sessions =
      new SessionTable(SessionLimits.of(RaftSettings.of(ConfigFactory.load()).sessions()));
  private final Tables machine = new Tables();
  private CheckpointFiles leader;
  private CheckpointFiles follower;
  private Checkpoints taking;

  /** Each command becomes a file. */
  private static final class Tables implements DiskStateMachine {
    private Path folder;

    @Override
    public long open(Path own) throws IOException {
      folder = own;
      return Files.exists(own.resolve("index"))
          ? Long.parseLong(Files.readString(own.resolve("index")))
          : 0;
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      try {
        Files.write(folder.resolve(index + ".table"), command);
        return command;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public byte[] query(byte[] query) {
      return query;
    }

    @Override
    public void checkpoint(Path to, long index) throws IOException {
      Files.writeString(Files.createDirectory(to).resolve("index"), Long.toString(index));
      Files.createFile(to.resolve("nothing"));
      for (String table : folder.toFile().list((in, name) -> isImmutable(name))) {
        Files.createLink(to.resolve(table), folder.resolve(table));
      }
    }

    @Override
    public boolean isImmutable(String file) {
      return file.endsWith(".table");
    }

    @Override
    public void close() {}
  }

  @BeforeEach
  void begin() {
    leader = new CheckpointFiles(dir.resolve("leader"));
    follower = new CheckpointFiles(dir.resolve("follower"));
    taking = new Checkpoints(machine, leader);
    taking.ensureOpen();
  }

  private static byte[] table(int index) {
    byte[] bytes = new byte[TABLE];
    new Random(index).nextBytes(bytes);
    return bytes;
  }

  private SnapshotMeta applyAndTake(int from, int to) throws IOException {
    IntStream.rangeClosed(from, to).forEach(index -> machine.apply(index, 0, table(index)));
    return taking.take(new SnapshotMeta(to, 1, 0, 0, 0), sessions.capture()).get();
  }

  /** Returns how many bytes have travelled; commits if all has come and is right. */
  private long send(SnapshotMeta snapshot, int chunk, long upTo) throws IOException {
    long sent = 0;
    try (SnapshotFiles.Draft draft = follower.draft("received")) {
      for (long at = 0; at < upTo; at += draft.skipKnown()) {
        byte[] bytes = leader.read(snapshot, at, chunk);
        draft.write(bytes, 0, bytes.length);
        at += bytes.length;
        sent += bytes.length;
        if (at == snapshot.size() && draft.checksum(0) == snapshot.checksum()) {
          draft.commit(snapshot);
        }
      }
    }
    return sent;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 1_000})
  void aTransferThatWasOvertakenKeepsItsWholeFiles(int chunk) throws Exception {
    send(applyAndTake(1, 4), chunk, 3 * TABLE + 2_000);
    SnapshotMeta next = applyAndTake(5, 5);
    leader.deleteBefore(5);

    assertThat(send(next, chunk, next.size())).isBetween(2L * TABLE, 2L * TABLE + 1_100);
    SnapshotReader.verify(follower, next);
    Tables restored = new Tables();
    new Checkpoints(restored, follower).restore(next, sessions);
    IntStream.rangeClosed(1, 5)
        .forEach(i -> assertThat(restored.folder.resolve(i + ".table")).hasBinaryContent(table(i)));
  }

  @Test
  void aDamagedFileIsNeitherTakenNorKept() throws Exception {
    SnapshotMeta snapshot = applyAndTake(1, 2);
    Path table = leader.folder(snapshot).resolve("files/1.table");
    Files.write(table, table(7));
    send(snapshot, 1_000, snapshot.size());
    assertThat(follower.folder(snapshot)).doesNotExist();
    leader.suspect = true;
    assertThatThrownBy(() -> taking.restore(snapshot, sessions))
        .hasMessageContaining("1.table is damaged");

    Files.write(table, table(1));
    send(snapshot, 1_000, snapshot.size());
    SnapshotReader.verify(follower, snapshot);
  }

  @Test
  void aStartHasTheCheckpointAndNothingThatCameAfterIt() throws Exception {
    SnapshotMeta snapshot = applyAndTake(1, 1);
    machine.apply(2, 0, table(2));
    Path draft = leader.beginDraft();

    new Checkpoints(machine, new CheckpointFiles(dir.resolve("leader")))
        .restore(snapshot, sessions);
    assertThat(machine.folder.toFile().list()).containsOnly("1.table", "index", "nothing");
    assertThat(draft).doesNotExist();
  }
}
