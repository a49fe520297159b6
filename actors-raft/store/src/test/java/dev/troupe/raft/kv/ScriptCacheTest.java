package dev.troupe.raft.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.keyspace.ScriptCache;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptCacheTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoredMemberForgetsTheSameScripts(boolean watched) throws IOException {
    Kv kv = new Kv();
    kv.apply(watched ? KvOp.WATCH : KvOp.GET, "a");
    List<String> digests =
        IntStream.range(0, ScriptCache.MOST_SCRIPTS)
            .mapToObj(i -> kv.apply(KvOp.SCRIPT_LOAD, "return " + i))
            .toList();
    kv.apply(KvOp.SCRIPT_LOAD, "return 0");
    KvStateMachine restored = Kv.restored(Kv.snapshot(kv.machine));
    kv.queryAt(kv.time, KvOp.SCRIPT_EXISTS, 0, digests.get(1)); // at one member alone

    kv.apply(KvOp.SCRIPT_LOAD, "return");
    restored.apply(kv.index, kv.time, KvCommand.encode(KvOp.SCRIPT_LOAD, Kv.bytes("return")));

    assertThat(Kv.snapshot(restored)).isEqualTo(Kv.snapshot(kv.machine));
    assertThat(kv.query(KvOp.SCRIPT_EXISTS, digests.get(0), digests.get(1))).isEqualTo("*2 :1 :0");
  }
}
