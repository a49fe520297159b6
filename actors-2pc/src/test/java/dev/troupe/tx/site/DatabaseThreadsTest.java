package dev.troupe.tx.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.net.Address;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.TxId;
import dev.troupe.tx.XaDatabase;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DatabaseThreadsTest {

  @Test
  void callsRunAtOnceUpToTheBoundAndFurtherOnesWait() throws InterruptedException {
    ExecutorService threads = DatabaseThreads.create("tx-test", 2);
    CountDownLatch running = new CountDownLatch(5);
    CompletableFuture<Void> unblocked = new CompletableFuture<>();
    List<Future<?>> calls = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        calls.add(
            threads.submit(
                () -> {
                  running.countDown();
                  return unblocked.join();
                }));
      }
      running.await();
      assertThat(((ThreadPoolExecutor) threads).getLargestPoolSize()).isEqualTo(5);
    } finally {
      unblocked.complete(null);
      threads.shutdown();
    }
    calls.forEach(call -> assertThat(call).succeedsWithin(Duration.ofMinutes(1)));
    assertThatThrownBy(() -> threads.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void theStatementsOfATransactionTakeOneThreadAtATime() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:mem:");
    Queue<Runnable> calls = new ArrayDeque<>();
    XaDatabase database =
        new XaDatabase(Site.at("ledger", new Address("n1", "", 0, "")), source, calls::add);
    Transaction tx = enlisted(new TxId(1, 1, 1));
    database.begin(tx.id());

    CompletionStage<Integer> first = database.execute(tx, connection -> 1);
    CompletionStage<Integer> second = database.execute(tx, connection -> Integer.parseInt("two"));
    CompletionStage<Integer> third = database.execute(tx, connection -> 3);
    for (int i = 0; i < 3; i++) {
      assertThat(calls).hasSize(1);
      calls.remove().run();
    }
    assertThat(first).isCompletedWithValue(1);
    assertThat(second).isCompletedExceptionally();
    assertThat(third).isCompletedExceptionally();

    CompletionStage<?> aborted = database.abort(tx.id());
    calls.remove().run();
    assertThat(aborted).isCompleted();
  }

  /** Has only {@code id} and {@code enlist}. */
  private static Transaction enlisted(TxId id) {
    return (Transaction)
        Proxy.newProxyInstance(
            Transaction.class.getClassLoader(),
            new Class<?>[] {Transaction.class},
            (proxy, method, arguments) ->
                method.getName().equals("id") ? id : CompletableFuture.completedFuture(null));
  }
}
