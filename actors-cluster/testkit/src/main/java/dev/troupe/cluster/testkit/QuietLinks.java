package dev.troupe.cluster.testkit;

import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.event.EventStream;
import org.apache.pekko.event.slf4j.Slf4jLoggingFilter;
import org.apache.pekko.stream.Materializer;

/**
 * Pekko's logging filter on a test's nodes. It drops Artery's warnings about each connection to a
 * node that the test has ended, of which even a test without faults gets dozens at its end.
 */
@InternalApi
public final class QuietLinks extends Slf4jLoggingFilter {
  private final List<String> arteryThreads;

  /** Pekko calls it. */
  public QuietLinks(ActorSystem.Settings settings, EventStream events) {
    super(settings, events);
    arteryThreads =
        Stream.of("use-dispatcher", "use-control-stream-dispatcher")
            .map(key -> settings.config().getString("pekko.remote.artery.advanced." + key))
            .map(dispatcher -> settings.name() + "-" + dispatcher)
            .toList();
  }

  @Override
  public boolean isWarningEnabled(Class<?> logClass, String logSource) {
    boolean ofConnection =
        (Materializer.class.equals(logClass) && isOnArterysThread())
            || logClass.getName().equals("org.apache.pekko.remote.artery.Association")
            || logClass.getName().endsWith(".InboundManifestCompression");
    return !ofConnection && super.isWarningEnabled(logClass, logSource);
  }

  /** All streams log under one class, and a filter is not shown the message. */
  private boolean isOnArterysThread() {
    return arteryThreads.stream().anyMatch(Thread.currentThread().getName()::startsWith);
  }
}
