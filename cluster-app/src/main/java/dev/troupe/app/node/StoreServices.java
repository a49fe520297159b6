package dev.troupe.app.node;

import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.store.StoreService;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The replicated store alone, for programs that start nodes of their own by {@link
 * NodeProcess#run}. {@link AllServices} starts what the node's roles say.
 */
public final class StoreServices implements NodeServices {

  private final NodeServices played;

  private StoreServices(NodeServices played) {
    this.played = played;
  }

  /** Starts the store, see {@link NodeServices.Factory#start}. */
  public static StoreServices start(ActorSystem<?> system, NodeSettings settings) throws Exception {
    return new StoreServices(PlayedServices.start(system, settings, List.of(new StoreService())));
  }

  @Override
  public CompletionStage<List<RaftStatus>> status(Duration limit) {
    return played.status(limit);
  }

  @Override
  public CompletionStage<NodeStatus> stand(Duration limit) {
    return played.stand(limit);
  }

  @Override
  public boolean ready(List<RaftStatus> members) {
    return played.ready(members);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    played.bindTo(registry);
  }

  @Override
  public void close() {
    played.close();
  }
}
