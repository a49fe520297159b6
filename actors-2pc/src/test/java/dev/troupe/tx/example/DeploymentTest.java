package dev.troupe.tx.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.wallet.Rules;
import com.example.wallet.Wallet;
import com.example.wallet.WalletNode;
import dev.troupe.cluster.testkit.AppVersion;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.tx.TxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a version with more fields node by node under load, and rolls it back. */
@Tag("slow")
@Tag("cluster")
@Timeout(480)
class DeploymentTest {
  private static final String START = WalletNode.class.getName();
  private static final List<String> ACCOUNTS =
      IntStream.range(0, 12).mapToObj(i -> "a" + i).toList();
  private static final int TRANSFERS_PER_STEP = 10;

  /** Between the transfers of a node that is warm, so that the load leaves the processor free. */
  private static final int PAUSE_MILLIS = 50;

  @AutoClose
  private final TroupeCluster cluster =
      TroupeCluster.ofVoters(3)
          .config(
              """
              troupe.kryo.modules.wallet = "%s"
              pekko.cluster.sharding { number-of-shards = 12, retry-interval = 200ms, coordinator-failure-backoff = 1s }
              troupe.tx.time-limit = 90s
              """
                  .formatted(Rules.class.getName()));

  private final Map<String, Load> loads = new ConcurrentHashMap<>();
  private final Map<String, Long> moved = new ConcurrentHashMap<>();
  private final AtomicInteger transfers = new AtomicInteger();

  /** One transfer after another from one node, until the first that fails. */
  private final class Load {
    private final CompletableFuture<Void> warm = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Random random = new Random(transfers.get());
    private final Wallet wallet;
    private volatile boolean draining;

    Load(String node) {
      wallet = wallet(node);
      next(0);
    }

    private void next(int done) {
      if (done == TRANSFERS_PER_STEP) {
        warm.complete(null);
      }
      if (draining && warm.isDone()) {
        ended.complete(null);
        return;
      }
      String from = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
      String to = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
      long cents = random.nextInt(2, 100);
      var unused =
          wallet
              .transfer(from, to, cents)
              .whenCompleteAsync(
                  (result, failure) -> {
                    if (failure != null) {
                      warm.completeExceptionally(failure);
                      ended.completeExceptionally(failure);
                      return;
                    }
                    moved.merge(from, -cents, Long::sum);
                    moved.merge(to, cents, Long::sum);
                    transfers.incrementAndGet();
                    next(done + 1);
                  },
                  CompletableFuture.delayedExecutor(
                      warm.isDone() ? PAUSE_MILLIS : 0, TimeUnit.MILLISECONDS));
    }

    void drain() {
      draining = true;
      ended.join();
    }
  }

  @Test
  void noTransferFailsAndAllSumsAreExact(@TempDir Path classes) {
    AppVersion first =
        AppVersion.compile(START, Path.of("src/test/resources/first-wallet"), classes);
    AppVersion second = AppVersion.of(START);
    cluster.version(first).start();
    cluster.names().forEach(node -> loads.put(node, new Load(node)));
    assertThat(wallet("n1").charge(5, 0).join()).isEqualTo(5);

    deploy("n1", second);
    CompletableFuture<Long> discounted = wallet("n1").charge(100, 40);
    onlyTheNewNodeUsesAnAccountWhileItsNewFieldHasAValue();
    deploy("n2", second);
    deploy("n3", second);
    discounted.join();
    assertThat(wallet("n3").charge(1, 0).join()).isEqualTo(66);

    long till = 66;
    for (String node : cluster.names()) {
      deploy(node, first);
      assertThat(wallet("n2").charge(1, 0).join()).isEqualTo(++till);
    }
    loads.values().forEach(Load::drain);
    assertThat(ACCOUNTS)
        .allSatisfy(
            id ->
                assertThat(wallet("n1").balance(id))
                    .isEqualTo(Wallet.FIRST_CENTS + moved.getOrDefault(id, 0L)));
    System.out.println(transfers + " transfers, of which none has failed");
  }

  /** The accounts lie in several shards, and so on old nodes too. */
  private void onlyTheNewNodeUsesAnAccountWhileItsNewFieldHasAValue() {
    for (String id : List.of("r0", "r1", "r2", "r3", "r4", "r5")) {
      wallet("n1").reserve(id, 7).join();
      fails(
          wallet("n2").transfer(id, "shop", 5),
          e -> {
            assertThat(e.reason()).isEqualTo(TxException.Reason.UNAVAILABLE);
            assertThat(e).hasMessageContaining("Account.reserved");
          });
      wallet("n1").reserve(id, -7).join();
      for (String node : List.of("n1", "n2")) {
        fails(
            wallet(node).transfer(id, "shop", Wallet.FIRST_CENTS + 3),
            e ->
                assertThat(e.refusal(Wallet.InsufficientFunds.class).orElseThrow().missing())
                    .isEqualTo(3));
      }
    }
  }

  private static void fails(CompletableFuture<?> transfer, Consumer<TxException> how) {
    assertThatThrownBy(transfer::join).cause().isInstanceOfSatisfying(TxException.class, how);
  }

  /** Takes the load off the node meanwhile, as a load balancer does. */
  private void deploy(String node, AppVersion version) {
    loads.get(node).drain();
    cluster.deploy(node, version);
    loads.put(node, new Load(node));
    loads.get(node).warm.join();
  }

  private Wallet wallet(String node) {
    return cluster.application(node, Wallet.class);
  }
}
