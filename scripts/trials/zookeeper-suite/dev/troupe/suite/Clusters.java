package dev.troupe.suite;

import java.nio.file.Path;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.LoggerFactory;

/** Lends each test a cluster with an empty tree. A cluster takes seconds to start, so it is kept. */
final class Clusters {
  private static final int FIRST_PORT = Integer.getInteger("base-port");
  private static final int PORTS_OF_ONE = 40;

  private static final int LOOKS = 100;
  private static final Set<Cluster> RUNNING = ConcurrentHashMap.newKeySet();

  /** The last that was given back comes first. */
  private static final Deque<Cluster> IDLE = new ConcurrentLinkedDeque<>();

  /** Its threads know nothing of a test's properties, and no test's time limit interrupts them. */
  private static final ExecutorService OUTSIDE =
      Executors.newCachedThreadPool(task -> new Thread(null, task, "clusters", 0, false));

  /** One at a time, as a start takes all processors. */
  private static final ExecutorService STARTS = Executors.newSingleThreadExecutor();

  private static volatile int wanted;
  private static int started;

  /** Beyond so many clusters, an idle one makes way for one with other settings. */
  static void keep(int count) {
    wanted = count;
  }

  static Cluster take(Cluster.Settings settings) {
    return outside(
        () -> {
          Cluster idle = idleWith(settings);
          // A test with these settings is likely to end before another cluster has started.
          for (int looks = 0; idle == null && looks < LOOKS && isWorthWaiting(settings); looks++) {
            Thread.sleep(100);
            idle = idleWith(settings);
          }
          return idle != null ? idle : STARTS.submit(() -> start(settings)).get();
        });
  }

  private static boolean isWorthWaiting(Cluster.Settings settings) {
    return RUNNING.size() >= wanted
        && RUNNING.stream().anyMatch(cluster -> cluster.settings.equals(settings));
  }

  private static Cluster idleWith(Cluster.Settings settings) {
    for (Cluster cluster : IDLE) {
      if (cluster.settings.equals(settings) && IDLE.remove(cluster)) {
        return cluster;
      }
    }
    return null;
  }

  private static Cluster start(Cluster.Settings settings) throws Exception {
    Cluster idle = idleWith(settings); // one may have become idle while this waited
    if (idle != null) {
      return idle;
    }
    Cluster unused = RUNNING.size() < wanted ? null : IDLE.pollLast();
    if (unused != null) {
      RUNNING.remove(unused);
      unused.stop();
    }
    int basePort = unused != null ? unused.basePort : FIRST_PORT + PORTS_OF_ONE * RUNNING.size();
    Path data = Path.of("clusters", System.getProperty("run") + "-" + ++started).toAbsolutePath();
    LoggerFactory.getLogger(Clusters.class).warn("starting {} with {}", data, settings);
    Cluster cluster = new Cluster(settings, basePort, data);
    RUNNING.add(cluster);
    return cluster;
  }

  static void giveBack(Cluster cluster) {
    outside(
        () -> {
          cluster.empty();
          return IDLE.offerFirst(cluster);
        });
  }

  /** A cluster that does not start or serve is no verdict on one test, so it ends the run. */
  private static <T> T outside(Callable<T> work) {
    try {
      return OUTSIDE.submit(work).get();
    } catch (ExecutionException e) {
      throw Suite.abort(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
