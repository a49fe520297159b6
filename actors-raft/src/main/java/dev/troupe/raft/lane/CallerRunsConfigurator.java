package dev.troupe.raft.lane;

import com.typesafe.config.Config;
import dev.troupe.kryo.SupportedPekko;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;

/**
 * Lets Artery's actors send on the members' thread, and receive on the thread that waits for the
 * sockets. Otherwise a message changes threads about ten times between two members, which costs
 * more than all else that Artery does. For all other callers this is a fork-join pool. Made by
 * Pekko, by name.
 */
final class CallerRunsConfigurator extends ExecutorServiceConfigurator {

  private final ExecutorServiceConfigurator pool;

  /** Dispatchers, after which Pekko names their threads. */
  private final List<String> callers = new ArrayList<>();

  /** Called by Pekko. */
  CallerRunsConfigurator(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    SupportedPekko.check(); // the remoting starts before any extension
    this.pool =
        new ForkJoinExecutorConfigurator(config.getConfig("fork-join-executor"), prerequisites);
    callers.add(prerequisites.settings().config().getString("pekko.io.tcp.selector-dispatcher"));
    callers.addAll(config.getStringList("further-callers"));
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    ExecutorServiceFactory pools = pool.createExecutorServiceFactory(id, threads);
    return () ->
        new CallerRuns(
            pools.createExecutorService(),
            thread ->
                NodeLoop.isOfMembers(thread)
                    || callers.stream().anyMatch(thread.getName()::contains));
  }
}
