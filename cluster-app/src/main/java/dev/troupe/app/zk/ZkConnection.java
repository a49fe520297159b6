package dev.troupe.app.zk;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.OwnThread;
import dev.troupe.app.process.ShutdownHooks;
import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.SessionState;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A command's one session. A refusal is thrown as it is; all else ends the command. */
public final class ZkConnection implements AutoCloseable {
  /** ZooKeeper's client has its limit for one value from a system property, which it reads once. */
  private static final int MAX_VALUE_BYTES = 64 << 20;

  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(15);

  /** Servers may log a probe, so a connection that comes about in good time has none. */
  private static final Duration PROBE_AFTER = Duration.ofSeconds(2);

  private final ZooKeeperClient client;
  private final ZooKeeperSession session;
  private final Thread onCtrlC;

  private ZkConnection(ZooKeeperClient client) {
    this.client = client;
    this.session = client.session();
    this.onCtrlC = new Thread(client::close, "zk-close");
    Runtime.getRuntime().addShutdownHook(onCtrlC);
  }

  /**
   * Connects. Reads then see all writes that were answered before.
   *
   * @param unreachable the failure if no server grants a session within the limit
   */
  public static ZkConnection open(
      String servers,
      ZkTransport transport,
      ZkLogin login,
      Duration limit,
      Supplier<CommandFailure> unreachable) {
    System.getProperties().putIfAbsent("jute.maxbuffer", Integer.toString(MAX_VALUE_BYTES));
    ClientSettings settings =
        transport
            .applyTo(ClientSettings.of(servers))
            .withSessionTimeout(SESSION_TIMEOUT)
            .withRequestLimit(limit);
    ZooKeeperClient client = ZooKeeperClient.open(login.applyTo(settings));
    CompletableFuture<Void> connected = client.whenConnected().toCompletableFuture();
    failIfHopeless(connected, servers, transport);
    try {
      connected.join();
    } catch (CompletionException e) {
      client.closeAsync();
      if (e.getCause() instanceof CommandFailure obstacle) {
        throw obstacle;
      }
      throw e.getCause() instanceof ZooKeeperFailure.Refused refused ? refused : unreachable.get();
    }
    ZkConnection connection = new ZkConnection(client);
    try {
      connection.read(ZooKeeperSession::sync);
      return connection;
    } catch (RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private static void failIfHopeless(
      CompletableFuture<Void> connected, String servers, ZkTransport transport) {
    Thread probe =
        new Thread(
            () -> transport.probe().obstacle(servers).ifPresent(connected::completeExceptionally),
            "zk-probe");
    probe.setDaemon(true);
    CompletableFuture.delayedExecutor(
            PROBE_AFTER.toMillis(), TimeUnit.MILLISECONDS, OwnThread::execute)
        .execute(
            () -> {
              if (!connected.isDone()) {
                probe.start();
              }
            });
  }

  /** Begins a step that is repeated if the connection breaks; {@link #await} ends it. */
  public <T> CompletionStage<T> begin(Function<ZooKeeperSession, CompletionStage<T>> step) {
    return session.insist(() -> step.apply(session));
  }

  public <T> T await(CompletionStage<T> begun) {
    long seconds = client.settings().requestLimit().toSeconds();
    try {
      return begun.toCompletableFuture().orTimeout(seconds, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException) {
        String servers = client.settings().connectString();
        throw new CommandFailure(
            ExitCode.DEGRADED, "no answer from %s within %s s".formatted(servers, seconds), e);
      }
      throw explained(e, "");
    }
  }

  /** Takes a step that does no harm if it runs twice. */
  public <T> T read(Function<ZooKeeperSession, CompletionStage<T>> step) {
    return await(begin(step));
  }

  /** Takes a step once. */
  public <T> T write(Function<ZooKeeperSession, CompletionStage<T>> step) {
    try {
      return step.apply(session).toCompletableFuture().join();
    } catch (CompletionException e) {
      throw explained(e, "; the write may have happened");
    }
  }

  private static RuntimeException explained(CompletionException failure, String doubt) {
    if (failure.getCause() instanceof ZooKeeperFailure.Refused refused) {
      return refused;
    }
    return failure.getCause() instanceof ZooKeeperFailure cause
        ? new CommandFailure(ExitCode.DEGRADED, cause.getMessage() + doubt, cause)
        : failure;
  }

  public void subscribe(Consumer<SessionState> subscriber) {
    client.subscribe(subscriber);
  }

  @Override
  public void close() {
    if (ShutdownHooks.callOff(onCtrlC)) {
      client.close();
    }
  }
}
