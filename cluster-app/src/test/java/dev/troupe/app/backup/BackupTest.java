package dev.troupe.app.backup;

import static dev.troupe.app.kv.StoreConnection.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.raft.kv.BackupFile;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvStateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** The command's side of a backup against state machines, which change between its requests. */
class BackupTest {

  private static final int KEYS = 5_000;

  @TempDir Path folder;
  private long index;
  private long now = 1_000;
  private int requests;
  private KvStateMachine leader = fill(new KvStateMachine(), KEYS, "first");

  private KvStateMachine fill(KvStateMachine machine, int keys, String value) {
    for (int i = 0; i < keys; i++) { // half of them in one slot, so that a page ends within it
      machine.apply(
          ++index,
          now,
          KvCommand.encode(KvOp.SET, bytes((i % 2 == 0 ? "{a}" : "") + i), bytes(value)));
    }
    return machine;
  }

  private Object ask(long id, long cursor) {
    byte[] reply = leader.query(KvCommand.encode(KvOp.BACKUP, 0, id, cursor), now);
    try {
      return Protocol.read(new RedisInputStream(new ByteArrayInputStream(reply)));
    } catch (JedisDataException e) {
      throw new CommandFailure(ExitCode.FAILED, e.getMessage());
    }
  }

  private byte[] backup(IntConsumer beforeRequest) throws IOException {
    Screen screen = new Screen(new PrintWriter(new StringWriter()), false, Duration.ZERO);
    Function<String[], Object> store =
        words -> {
          beforeRequest.accept(requests++);
          return ask(Long.parseLong(words[1]), Long.parseLong(words[2]));
        };
    new Backup(store, screen).to(folder.resolve("file"));
    return Files.readAllBytes(folder.resolve("file"));
  }

  private static Collection<String> values(byte[] file) throws IOException {
    Map<String, String> all = new HashMap<>();
    BackupFile.read(
        new ByteArrayInputStream(file),
        it -> all.put(new String(it.key(), UTF_8), new String(it.value(), UTF_8)));
    return all.values();
  }

  @Test
  void holdsOneMomentWhateverIsWrittenMeanwhile() throws IOException {
    byte[] file = backup(request -> fill(leader, KEYS + request, "v" + request));
    assertThat(requests).isGreaterThan(3);
    assertThat(values(file)).hasSize(KEYS).allMatch("v0"::equals);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("file"))))
        .isEqualTo("rw-------");
  }

  @Test
  void beginsAgainWithANewLeader() throws IOException {
    byte[] file =
        backup(request -> leader = request == 2 ? fill(new KvStateMachine(), 7, "next") : leader);
    assertThat(values(file)).hasSize(7).containsOnly("next");
  }

  @Test
  void aFailureLeavesTheLastBackupAndNothingElse() throws IOException {
    byte[] last = backup(request -> {});
    assertThatThrownBy(() -> backup(request -> now += 31_000)).hasMessageContaining("interrupted");
    assertThat(folder.resolve("file")).hasBinaryContent(last);
    assertThat(folder.toFile().list()).containsExactly("file");
  }

  @Test
  void fewStatesAreHeldAndNoneForLong() {
    ask(1, 0);
    ask(2, 0);
    assertThatThrownBy(() -> ask(3, 0)).hasMessageContaining("2 backups are under way");
    ask(2, -1);
    ask(3, 0);
    now += 31_000;
    assertThatThrownBy(() -> ask(1, 1)).hasMessageStartingWith("NOBACKUP");
  }

  @Test
  void theLogHoldsNoState() {
    assertThat(leader.apply(++index, now, KvCommand.encode(KvOp.BACKUP, 0, 1, 0)))
        .asString(UTF_8)
        .startsWith("-ERR");
  }

  @Test
  void eachChangedMissingOrAddedByteIsNoticed() throws IOException {
    leader = fill(new KvStateMachine(), 3, "v");
    byte[] file = backup(request -> {});
    for (int at = 0; at < file.length; at++) {
      byte[] changed = file.clone();
      changed[at] ^= 1;
      for (byte[] bad :
          List.of(changed, Arrays.copyOf(file, at), Arrays.copyOf(file, file.length + 1))) {
        assertThatThrownBy(() -> values(bad)).isInstanceOf(IOException.class);
      }
    }
  }
}
