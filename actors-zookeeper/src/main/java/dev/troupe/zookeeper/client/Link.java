package dev.troupe.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/** One handle of ZooKeeper's own client: its states, and its callbacks as stages. */
final class Link {
  /** Takes a callback's code, and its value if the code is 0. */
  interface Answer<T> {
    void give(int code, T value);
  }

  /** A read that can set a watch. */
  enum Read {
    EXISTS,
    DATA,
    CHILDREN
  }

  /** Sends such a read; the watcher is null if it sets none. */
  interface Reading<T> {
    void send(ZooKeeper handle, Watcher watcher, Answer<T> answer);
  }

  /** Servers send a list of children of any length, and the handle takes 1 MB by itself. */
  private static final int MAX_REPLY_BYTES = 64 << 20;

  private final ClientSettings settings;
  private final Object lock;
  private final Consumer<SessionState> listener;
  private final Semaphore space;
  private final ZooKeeper handle;
  private final WatchTable watches = new WatchTable();
  private volatile SessionState state = SessionState.CONNECTING;
  private long changes;

  /**
   * @param lock held while the listener hears of a state
   */
  Link(ClientSettings settings, Object lock, Consumer<SessionState> listener) {
    this.settings = settings;
    this.lock = lock;
    this.listener = listener;
    this.space = new Semaphore(settings.maxOutstanding());
    ZKClientConfig config = new ZKClientConfig();
    // With SASL each connection begins with a reverse lookup of the server's name.
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
    if (config.getProperty(ZKConfig.JUTE_MAXBUFFER) == null) {
      config.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(MAX_REPLY_BYTES));
    }
    settings.properties().forEach(config::setProperty);
    int timeout = (int) settings.sessionTimeout().toMillis();
    try {
      handle = new ZooKeeper(settings.connectString(), timeout, this::heard, config);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    settings.auth().ifPresent(secret -> handle.addAuthInfo("digest", secret.getBytes(UTF_8)));
  }

  ClientSettings settings() {
    return settings;
  }

  long sessionId() {
    return handle.getSessionId();
  }

  private void heard(WatchedEvent event) {
    switch (event.getState()) {
      case SyncConnected -> enter(SessionState.CONNECTED);
      case Disconnected -> enter(SessionState.SUSPENDED);
      case Expired -> enter(SessionState.EXPIRED);
      case AuthFailed -> enter(SessionState.AUTH_FAILED);
      default -> {}
    }
  }

  void enter(SessionState next) {
    synchronized (lock) {
      boolean neverHad = state == SessionState.CONNECTING && next == SessionState.SUSPENDED;
      if (state.isEnd() || neverHad) {
        return;
      }
      state = next;
      long change = ++changes;
      listener.accept(next);
      watches.setConnected(next == SessionState.CONNECTED);
      if (next == SessionState.SUSPENDED) {
        CompletableFuture.delayedExecutor(handle.getSessionTimeout(), TimeUnit.MILLISECONDS)
            .execute(() -> giveUp(change));
      }
    }
  }

  /**
   * Ends a session that has been suspended for its whole timeout. The handle's own clock begins
   * anew whenever something accepts its TCP connection, so behind a proxy it might never give up.
   */
  private void giveUp(long since) {
    synchronized (lock) {
      if (changes == since) {
        enter(SessionState.EXPIRED);
        close();
      }
    }
  }

  /**
   * @param watch may be null
   */
  <T> CompletionStage<T> read(String path, Read kind, Watch watch, Reading<T> reading) {
    if (watch == null) {
      return request(path, (to, answer) -> reading.send(to, null, answer));
    }
    return request(
        path,
        (to, answer) ->
            reading.send(
                to,
                watches,
                (code, value) -> {
                  if (code == Code.OK.intValue()
                      || (code == Code.NONODE.intValue() && kind == Read.EXISTS)) {
                    watches.add(path, kind == Read.CHILDREN, watch);
                  }
                  answer.give(code, value);
                }));
  }

  <T> CompletionStage<T> request(String path, BiConsumer<ZooKeeper, Answer<T>> send) {
    if (state.isEnd()) {
      return CompletableFuture.failedFuture(failure(Code.SESSIONEXPIRED, path));
    }
    if (!space.tryAcquire()) {
      return CompletableFuture.failedFuture(new ZooKeeperFailure.Overloaded(path));
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      send.accept(handle, (code, value) -> answered(result, path, code, value));
    } catch (IllegalArgumentException wrong) {
      space.release();
      return CompletableFuture.failedFuture(
          new ZooKeeperFailure.Refused(Code.BADARGUMENTS, path, wrong.getMessage()));
    }
    long limit = settings.requestLimit().toMillis();
    return result
        .orTimeout(limit, TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            thrown ->
                CompletableFuture.failedFuture(
                    thrown instanceof TimeoutException
                        ? new ZooKeeperFailure.Unanswered(path, "no answer within " + limit + " ms")
                        : thrown));
  }

  /** A request that has passed its time limit takes space until here, as the handle keeps it. */
  private <T> void answered(CompletableFuture<T> result, String path, int code, T value) {
    space.release();
    if (code == Code.OK.intValue()) {
      result.complete(value);
    } else {
      result.completeExceptionally(failure(known(code), path));
    }
  }

  private static Code known(int number) {
    try {
      return Code.get(number);
    } catch (IllegalArgumentException ofALaterVersion) {
      return Code.SYSTEMERROR;
    }
  }

  private ZooKeeperFailure failure(Code code, String path) {
    if (code == Code.SESSIONEXPIRED) {
      enter(SessionState.EXPIRED); // so that whoever hears of it finds the new session
    }
    return switch (code) {
      case SESSIONEXPIRED ->
          switch (state) {
            case CLOSED -> new ZooKeeperFailure.Closed(path);
            case AUTH_FAILED -> new ZooKeeperFailure.Refused(Code.AUTHFAILED, path);
            default -> new ZooKeeperFailure.Expired(path);
          };
      case CONNECTIONLOSS, SESSIONMOVED, OPERATIONTIMEOUT, REQUESTTIMEOUT ->
          new ZooKeeperFailure.Unanswered(path, "the connection was lost before the answer");
      case THROTTLEDOP -> new ZooKeeperFailure.Overloaded(path);
      default -> new ZooKeeperFailure.Refused(code, path);
    };
  }

  /** Ends the session on a thread of its own, because the handle waits for the server. */
  CompletionStage<Void> close() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    Daemons.start(
        "zookeeper-client-close",
        () -> {
          try {
            handle.close();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            closed.complete(null);
          }
        });
    return closed.completeOnTimeout(
        null, settings.requestLimit().toMillis(), TimeUnit.MILLISECONDS);
  }
}
