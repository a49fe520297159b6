package dev.troupe.tx.participant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.Address;
import dev.troupe.tx.TxId;
import dev.troupe.tx.participant.LockTable.Exclusive;
import dev.troupe.tx.participant.LockTable.Waiting;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Lock;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockTableTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFreeLockGoesToTheOldestOrToTheFirst(boolean oldestFirst) {
    LockTable locks = new LockTable(oldestFirst);
    Waiting young = waiting(2);
    Waiting old = waiting(1);
    locks.enqueue(young);
    locks.enqueue(old);
    assertThat(locks.enqueue(old)).as("a repeated request").isFalse();

    Waiting winner = oldestFirst ? old : young;
    Waiting loser = oldestFirst ? young : old;
    assertThat(locks.blockers(winner)).isEmpty();
    assertThat(locks.blockers(loser)).containsExactly(winner.id());
  }

  private static Waiting waiting(int born) {
    TxId id = new TxId(born, 0, 1);
    Caller caller = new Caller(new Address("client", "", 0, ""), born);
    return new Waiting(id, Exclusive.of(List.of("key")), new Lock(caller, id, List.of("key")));
  }
}
