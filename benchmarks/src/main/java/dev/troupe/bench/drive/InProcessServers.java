package dev.troupe.bench.drive;

import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.peer.Peer;
import dev.troupe.bench.peer.Replica;
import dev.troupe.bench.peer.ReplicaPlace;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Three replicas in this JVM; between them there is what the system has, over loopback. */
final class InProcessServers implements Servers {

  private static final int REPLICAS = 3;
  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(25);

  /** For a start that was broken off: what it has made ends, too. */
  private static final Duration LATE_LIMIT = Duration.ofSeconds(2);

  private static final Duration LEADER_LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A start may wait for the others, so each has a thread. */
  private final ExecutorService threads =
      Executors.newFixedThreadPool(REPLICAS, new Daemons("replica"));

  private final List<Future<Replica>> replicas = new ArrayList<>();

  /** Those that have started, whether or not somebody still waits for them. */
  private final List<Replica> started = new ArrayList<>();

  private boolean closed;

  private InProcessServers() {}

  static InProcessServers start(Peer peer, Path folder) throws IOException {
    List<Integer> ports = FreePorts.find(REPLICAS);
    InProcessServers all = new InProcessServers();
    try {
      for (int i = 0; i < REPLICAS; i++) {
        Path own = Files.createDirectories(folder.resolve(ReplicaPlace.name(i)));
        ReplicaPlace place = new ReplicaPlace(i, ports, own);
        all.replicas.add(all.threads.submit(() -> all.keep(peer.start(place))));
      }
      for (Future<Replica> replica : all.replicas) {
        get(replica, START_LIMIT);
      }
      return all;
    } catch (IOException | RuntimeException e) {
      all.close();
      throw e;
    }
  }

  /** One that has started too late ends at once. */
  private Replica keep(Replica replica) throws Exception {
    synchronized (started) {
      if (!closed) {
        started.add(replica);
        return replica;
      }
    }
    replica.close();
    return replica;
  }

  private static <T> T get(Future<T> future, Duration limit) throws IOException {
    try {
      return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IOException("a replica failed: " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new IOException("a replica takes more than " + limit, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public Link leader() throws IOException, InterruptedException {
    return new Polling(LEADER_LIMIT, PAUSE).first("nobody leads", this::leading);
  }

  private Optional<Link> leading() throws IOException {
    for (Future<Replica> each : replicas) {
      Replica replica = get(each, START_LIMIT);
      if (replica.leads()) {
        return Optional.of(new DirectLink(replica, PATIENCE));
      }
    }
    return Optional.empty();
  }

  /** None but the client's. */
  @Override
  public List<ProcessHandle> processes() {
    return List.of();
  }

  /** All at once, as processes would end; one that has not started in time is not waited for. */
  @Override
  public void close() {
    List<Replica> running;
    synchronized (started) {
      closed = true;
      running = List.copyOf(started);
    }
    replicas.forEach(each -> each.cancel(true));
    List<Future<?>> ends = new ArrayList<>();
    for (Replica replica : running) {
      ends.add(threads.submit(() -> end(replica)));
    }
    threads.shutdown();
    for (Future<?> end : ends) {
      try {
        get(end, STOP_LIMIT);
      } catch (IOException e) {
        System.err.println("a replica did not end well: " + e.getMessage());
      }
    }
    threads.shutdownNow();
    try {
      threads.awaitTermination(LATE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Void end(Replica replica) throws Exception {
    replica.close();
    return null;
  }
}
