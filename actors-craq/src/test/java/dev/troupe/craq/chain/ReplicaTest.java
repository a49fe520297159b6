package dev.troupe.craq.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.Key;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.store.Store;
import dev.troupe.net.NodeClock;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A process may stand still within a read, which a simulation cannot show. */
class ReplicaTest implements NodeClock {
  private static final long LEASE_END = 100;

  private final CraqSettings settings = CraqSettings.of(ConfigFactory.defaultReference());
  private final Host host =
      new Host("n1", settings, null, null, this, null, any -> true, Optional::empty);
  private long now;

  @Test
  void aReadWithinTheLeaseIsAnswered() {
    assertThat(readWhile(() -> now = LEASE_END - 1)).isEqualTo(new Done(null, null));
  }

  @Test
  void aReadDuringWhichTheLeaseEndsIsNot() {
    assertThat(readWhile(() -> now = LEASE_END)).isNull();
  }

  @Test
  void aReadDuringWhichTheChainChangesIsNot() {
    assertThat(readWhile(() -> grant(2))).isNull();
  }

  private Answer readWhile(Runnable meanwhile) {
    grant(1);
    Store empty =
        (Store)
            Proxy.newProxyInstance(
                Store.class.getClassLoader(),
                new Class<?>[] {Store.class},
                (self, method, arguments) -> {
                  meanwhile.run();
                  return null;
                });
    ChainLog log = new ChainLog(0, empty, null, host.meters().pendingBytes);
    return new Replica(0, host, 1, log, null, null).read(Key.of("k"), 1);
  }

  private void grant(long epoch) {
    var chains =
        new Configuration(
            1, epoch, 0, List.of(Chain.found(0, epoch, List.of())), Set.of(), List.of());
    host.lease().set(new Lease(chains, LEASE_END, List.of(), List.of()));
  }

  @Override
  public long monotonicNanos() {
    return now;
  }

  @Override
  public long wallMillis() {
    return 0;
  }
}
