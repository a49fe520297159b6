package dev.troupe.replicated;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/**
 * Pekko's lease on the group: {@code troupe.replicated.lease}, for Cluster Singleton, Cluster
 * Sharding and the Split Brain Resolver.
 *
 * <p>A holder can be frozen between {@link #checkLease} and its next act. So it sends its {@link
 * #token()} along, and the resource refuses a token below the highest that it has seen.
 *
 * <p>The holder counts the lease's time from when it sent its last renewal. The leader counts from
 * when it saw that renewal, and a new leader counts anew.
 */
public final class RaftLease extends Lease {
  /** The section that names this lease, for {@code use-lease} and {@code LeaseProvider}. */
  public static final String CONFIG_PATH = "troupe.replicated.lease";

  private final LeaseSettings settings;
  private final ReplicatedGroup group;
  private final ActorRef<LeaseHolder.Command> holder;
  private volatile LeaseHolder.Held held;

  /** Made by Pekko's {@code LeaseProvider}. */
  public RaftLease(LeaseSettings settings, ExtendedActorSystem system) {
    this.settings = settings;
    this.group = ReplicatedGroup.get(system);
    this.holder =
        group.spawn(
            LeaseHolder.create(group, settings, this::publish),
            "replicated-lease-" + group.setup.firstId());
  }

  /**
   * The token of the lease of this name if this node holds it now, also if Pekko has acquired it.
   */
  public static OptionalLong token(ClassicActorSystemProvider system, String leaseName) {
    RaftLease lease = ReplicatedGroup.get(system).leases.get(leaseName);
    return lease == null ? OptionalLong.empty() : lease.token();
  }

  /** Greater than that of every earlier holder; empty unless the lease is held now. */
  public OptionalLong token() {
    LeaseHolder.Held now = held;
    boolean holds = now != null && now.until() - group.setup.clock().monotonicNanos() > 0;
    return holds ? OptionalLong.of(now.token()) : OptionalLong.empty();
  }

  private void publish(LeaseHolder.Held now) {
    held = now;
    if (now == null) {
      group.leases.remove(settings.leaseName(), this);
    } else {
      group.leases.put(settings.leaseName(), this);
    }
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  @Override
  public CompletionStage<Boolean> acquire() {
    return acquire(lost -> {});
  }

  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
    CompletableFuture<Boolean> taken = new CompletableFuture<>();
    holder.tell(new LeaseHolder.Take(onLost, taken));
    return taken;
  }

  @Override
  public CompletionStage<Boolean> release() {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    holder.tell(new LeaseHolder.GiveBack(released));
    return released;
  }

  @Override
  public boolean checkLease() {
    return token().isPresent();
  }
}
