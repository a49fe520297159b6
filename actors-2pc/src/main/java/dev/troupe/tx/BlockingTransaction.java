package dev.troupe.tx;

import dev.troupe.net.Failures;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.client.Attempt;
import dev.troupe.tx.client.BodyThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One attempt of a transaction, whose calls wait for their answers. They are those of {@link
 * Transaction}. Only the thread of the body may call; a call from another aborts the transaction.
 */
public final class BlockingTransaction {

  /** A transaction as plain code. It runs once for each attempt, and aborts by throwing. */
  @FunctionalInterface
  public interface Body<T> {
    T run(BlockingTransaction transaction) throws Exception;
  }

  private final Thread owner = Thread.currentThread();
  private final Attempt attempt;
  private final BodyThreads threads;
  private final Duration limit;

  private BlockingTransaction(Attempt attempt, BodyThreads threads, Duration limit) {
    this.attempt = attempt;
    this.threads = threads;
    this.limit = limit;
  }

  /** {@code limit} frees the thread from a call that never ends, as when the ActorSystem stops. */
  static <T> CompletionStage<T> play(
      Body<T> body, Attempt attempt, BodyThreads threads, Duration limit) {
    return threads.start(
        () -> {
          try {
            return body.run(new BlockingTransaction(attempt, threads, limit));
          } catch (Exception e) {
            throw new CompletionException(Failures.cause(e));
          }
        });
  }

  public TxId id() {
    return attempt.id();
  }

  public Optional<byte[]> get(Site table, String key) {
    return await(tx -> tx.get(table, key));
  }

  public Optional<byte[]> getForUpdate(Site table, String key) {
    return await(tx -> tx.getForUpdate(table, key));
  }

  public SortedMap<String, byte[]> scan(Site table, String from, String to) {
    return await(tx -> tx.scan(table, from, to));
  }

  public Page<SortedMap<String, byte[]>> scan(Site table, String from, String to, int limit) {
    return await(tx -> tx.scan(table, from, to, limit));
  }

  public void put(Site table, String key, byte[] value) {
    write(tx -> tx.put(table, key, value));
  }

  public void delete(Site table, String key) {
    write(tx -> tx.delete(table, key));
  }

  public void enlist(Site resource) {
    await(tx -> tx.enlist(resource));
  }

  private void write(Consumer<Transaction> write) {
    await(
        tx -> {
          write.accept(tx);
          return CompletableFuture.completedFuture(null);
        });
  }

  /** A checked failure of the call comes as the cause of a {@link CompletionException}. */
  <T> T await(Function<Transaction, CompletionStage<T>> call) {
    boolean foreign = !Thread.currentThread().equals(owner);
    try {
      return threads
          .call(
              () -> {
                if (foreign) {
                  attempt.abortIfOpen(
                      new IllegalStateException("only the thread of a blocking body may call"));
                }
                return call.apply(attempt);
              })
          .get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      throw new TxException(Reason.TIMED_OUT, "a call has outlasted troupe.tx.time-limit");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      CompletionException interrupted = new CompletionException(e);
      attempt.abortIfOpen(interrupted); // the call goes on, and the body misses its answer
      throw interrupted;
    }
  }
}
