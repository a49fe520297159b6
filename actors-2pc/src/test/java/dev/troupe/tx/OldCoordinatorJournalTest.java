package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.NetKryo;
import dev.troupe.tx.coordinator.CoordinatorState;
import dev.troupe.tx.protocol.TxEvent;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Bytes that release 0.2 has written. */
class OldCoordinatorJournalTest {
  private static final TxId FIRST = new TxId(1, 1, 1);
  private static final TxId SECOND = new TxId(2, 2, 1);

  /** One life, in which FIRST has committed. */
  private static final String SNAPSHOT =
      "a40407020207020202070702020202056c65646765f2020973686ff03132372e302e302eb1ee7374782d6c65646765f20a02010207020202";

  /** Started, Committed(SECOND), Forgotten(FIRST). */
  private static final List<String> EVENTS =
      List.of(
          "c10401",
          "c204070704040202056c65646765f2020973686ff03132372e302e302eb1ee7374782d6c65646765f20c",
          "c3040307020202");

  private final KryoCodec codec = KryoCodec.of(new NetKryo(), new TxKryo());

  @Test
  void aSnapshotAndItsEventsOpenWholeAndTheNextLifeDrawsAnIdentity() {
    TxSettings settings = TxSettings.of(ConfigFactory.load());
    CoordinatorState state = CoordinatorState.EMPTY.restore(read(SNAPSHOT));
    assertThat(state.committed().get(FIRST).receipts()).isEmpty();
    for (String event : EVENTS) {
      state = state.after((TxEvent) read(event), settings);
    }

    assertThat(state.incarnations()).isEqualTo(2);
    assertThat(state.committed()).containsOnlyKeys(SECOND);
    assertThat(state.committed().get(SECOND).receipts()).isEmpty();
    assertThat(state.hasCommitted(FIRST)).isTrue();
    assertThat(state.heuristicOutcomes()).isEmpty();
    assertThat(state.start(new Random(1)).identity().ranWithout()).isTrue();
  }

  private Object read(String hex) {
    return codec.fromBytes(HexFormat.of().parseHex(hex));
  }
}
