package dev.troupe.raft.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.migration.Revision;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys whose deadline has come, and that are not removed yet. */
class DueKeysTest {

  private static final int REVISED = Revision.HIDES_DUE_KEYS.flag();
  private final Kv kv = new Kv();

  private static byte[] command(KvOp op, String... arguments) {
    return KvCommand.encode(op, REVISED, 0, 0, Kv.bytes(arguments));
  }

  private String apply(KvOp op, String... arguments) {
    return kv.apply(op, REVISED, 0, 0, arguments);
  }

  /** The key "z" is the first that one step of time leaves over. */
  @BeforeEach
  void fill() {
    for (int i = 0; i <= Store.MOST_EXPIRED; i++) {
      kv.apply(KvOp.SET, KvCommand.RELATIVE, 10, 0, i == 0 ? "z" : "k" + i, "7");
    }
    kv.apply(KvOp.SET, "stays", "1");
  }

  @Test
  void onlyReadsThatMeetADueKeyWait() {
    byte[] inTransaction = KvCommand.encode(KvOp.EXEC_QUERIES, command(KvOp.TTL, "z"));
    assertThat(
            List.of(
                command(KvOp.MGET, "stays", "z"),
                command(KvOp.WATCH, "z"),
                command(KvOp.DBSIZE),
                command(KvOp.KEYS, "z*"),
                inTransaction))
        .allMatch(query -> kv.machine.awaitsExpiry(query, kv.time + 10))
        .noneMatch(query -> kv.machine.awaitsExpiry(query, kv.time + 9));
    assertThat(kv.machine.awaitsExpiry(command(KvOp.MGET, "stays", "none"), kv.time + 10))
        .isFalse();
  }

  @Test
  void noCommandSeesAKeyThatWaitsForItsRemoval() {
    kv.advance(10);
    assertThat(kv.machine.awaitsExpiry(command(KvOp.GET, "z"), kv.time)).isFalse();
    assertThat(kv.query(KvOp.GET, REVISED, 0, 0, "z")).isEqualTo("_");
    assertThat(apply(KvOp.DBSIZE)).isEqualTo(":1");
    assertThat(apply(KvOp.KEYS, "z")).isEqualTo("*0");
    assertThat(apply(KvOp.PERSIST, "z")).isEqualTo(":0");
    assertThat(apply(KvOp.APPEND, "z", "x")).isEqualTo(":1");
    assertThat(apply(KvOp.TTL, "z")).isEqualTo(":-1");
  }

  @Test
  void entriesOfTheFirstRevisionStillSeeItAndItsReadsWait() {
    kv.advance(10);
    assertThat(kv.machine.awaitsExpiry(KvCommand.encode(KvOp.GET, Kv.bytes("z")), kv.time))
        .isTrue();
    assertThat(kv.apply(KvOp.INCRBY, 0, 1, 0, "z")).isEqualTo(":8");
  }

  @Test
  void expiryIsAChangeOnlyForAWatchBeforeIt() {
    String before = apply(KvOp.WATCH, "z");
    kv.advance(10);
    assertThat(kv.apply(KvOp.EXEC, REVISED, 0, 1, "z", before)).isEqualTo("_");
    assertThat(kv.machine.awaitsExpiry(command(KvOp.WATCH, "z"), kv.time)).isTrue();
    String after = apply(KvOp.WATCH, "z");
    kv.advance(1);
    assertThat(kv.apply(KvOp.EXEC, REVISED, 0, 1, "z", after)).isEqualTo("*0");
  }
}
