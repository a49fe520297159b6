package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.NetKryo;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.shards.group.ShardMachine;
import dev.troupe.testkit.forms.StoredForms;
import dev.troupe.tx.TxKryo;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * What journals, logs and snapshots hold stays readable: a number keeps its class, which only
 * grows.
 */
class StoredFormsTest {
  private static final Path FORMS = Path.of("src/test/resources/forms.txt");

  @Test
  void eachFormBeginsAsItDid() throws IOException {
    List<String> now =
        KryoCodec.of(
                new NetKryo(),
                new TxKryo(),
                new ShardKryo(),
                new HostingKryo(),
                new CollectionKryo())
            .rows()
            .stream()
            .filter(
                row ->
                    (row.id() >= new TxKryo().firstId() && row.id() <= new ShardKryo().lastId())
                        || row.id() >= new HostingKryo().firstId())
            .filter(row -> !Aggregate.class.isAssignableFrom(row.type()))
            .map(row -> StoredForms.of(row.id(), row.type()))
            .toList();
    assertThat(StoredForms.changed(FORMS, now)).isEmpty();
  }

  @Test
  void aStoreOfOneGroupReadsAndWritesThePlainSnapshot() throws IOException {
    KvStateMachine plain = new KvStateMachine();
    plain.apply(1, 1, StoreWorld.command(KvOp.SET, "key", "value"));
    ShardMachine first =
        new ShardMachine(Shards.FIRST_GROUP, new KvUsage(), new KvUsage(), founders -> {});
    first.restore(new ByteArrayInputStream(snapshotOf(plain)));
    assertThat(snapshotOf(first)).isEqualTo(snapshotOf(plain));
  }

  private static byte[] snapshotOf(StateMachine machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.capture().writeTo(out);
    return out.toByteArray();
  }
}
