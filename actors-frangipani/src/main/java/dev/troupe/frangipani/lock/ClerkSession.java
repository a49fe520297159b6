package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Over;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.lock.LockMessage.Renewed;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.lock.LockMessage.Unmount;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * A clerk's lease, and its channel to whichever lock server is active. It lives in the
 * workstation's actor. A lease that was not renewed in time is in doubt, not lost: only the server
 * says that it is over, so a workstation outlives an outage of the lock service with its dirty
 * data.
 */
@InternalApi
public final class ClerkSession {
  /** What the workstation hears. */
  public interface Listener {
    /** The lease has begun, or was renewed. */
    void onRenewed(Lease lease);

    /** A new lock server needs to know the locks. */
    void onNewServer();

    void onStep(Step step);

    void onOver();

    /** Goes to the lock server's status with each renewal. */
    default String notice() {
      return "";
    }

    /** The number of paths in the notice. */
    default int lostPaths() {
      return 0;
    }
  }

  private static final int RENEWALS_PER_LEASE = 6;

  private final NodeWorld world;
  private final Address self;
  private final Consumer<LockMessage> toAnyServer;
  private final Listener listener;
  private final long nonce;
  private Lease lease;
  private long renewedNanos;
  private long offsetAtAsk;
  private long offsetAtRenewal;
  private boolean unanswered;
  private long epoch;
  private Address server;
  private Channel channel;
  private Unmount unmount;

  public ClerkSession(
      NodeWorld world, Address self, Consumer<LockMessage> toAnyServer, Listener listener) {
    this.world = world;
    this.self = self;
    this.toAnyServer = toAnyServer;
    this.listener = listener;
    nonce = world.random().nextLong();
  }

  /** Counted from the sending, and less a quarter for clocks that run at different rates. */
  public boolean isValid() {
    return lease != null && unmount == null && age() < lease.length().toNanos() / 4 * 3;
  }

  /** How much longer a valid lease stays so without a renewal. */
  public long validNanos() {
    return Math.max(0, lease.length().toNanos() / 4 * 3 - age());
  }

  /** The latest time of the monotonic clock at which the lease is or was valid. */
  public long validUntilNanos() {
    return renewedNanos + lease.length().toNanos() / 4 * 3;
  }

  /** The monotonic clock stops while a machine is suspended, and only the wall clock shows that. */
  private long age() {
    long now = world.clock().monotonicNanos();
    return now - renewedNanos + Math.max(0, wallOffset(now) - offsetAtRenewal);
  }

  private long wallOffset(long now) {
    return TimeUnit.MILLISECONDS.toNanos(world.clock().wallMillis()) - now;
  }

  public void onMessage(LockMessage message) {
    if (message instanceof Renewed renewed && renewed.lease().nonce() == nonce) {
      if (lease == null
          || (lease.id() == renewed.lease().id() && renewed.sentNanos() - renewedNanos > 0)) {
        lease = renewed.lease();
        renewedNanos = renewed.sentNanos();
        offsetAtRenewal = offsetAtAsk;
        unanswered = false;
        listener.onRenewed(lease);
      }
    } else if (message instanceof Over over && over.nonce() == nonce) {
      listener.onOver();
    } else if (message instanceof Packet packet
        && lease != null
        && packet.lease() == lease.id()
        && unmount == null) {
      onPacket(packet);
    }
  }

  /**
   * A new server grants nothing until all clerks have turned to it, and so away from the old one.
   */
  private void onPacket(Packet packet) {
    if (channel == null || packet.epoch() > epoch) {
      epoch = packet.epoch();
      server = packet.from();
      channel = new Channel(world.network(), self, packet.from(), lease.id(), epoch);
      listener.onNewServer();
    }
    channel.receive(packet).forEach(listener::onStep);
  }

  /** Lost if there is no server yet, or it ends: {@link Listener#onNewServer} follows. */
  public void tell(Step step) {
    if (channel != null) {
      channel.add(step);
    }
  }

  /** Bytes of blocks that the next release may carry. */
  public int spaceForBlocks() {
    return channel == null ? 0 : channel.spaceForBlocks();
  }

  /** Sends what has gathered. */
  public void send() {
    if (channel != null) {
      channel.send();
    }
  }

  /** No write of this lease may be under way. {@link Listener#onOver} follows. */
  public void unmount(boolean clean) {
    unmount = new Unmount(self, nonce, clean);
    tick();
  }

  public void tick() {
    if (unmount != null) {
      ask(unmount);
    } else if (lease == null || age() > lease.length().toNanos() / RENEWALS_PER_LEASE) {
      ask(
          new Renew(
              self,
              nonce,
              lease == null ? 0 : lease.id(),
              world.clock().monotonicNanos(),
              listener.notice(),
              listener.lostPaths()));
    }
    if (channel != null) {
      channel.tick();
    }
  }

  /** Looks for another server only when the known one has left a message unanswered. */
  private void ask(LockMessage message) {
    if (!unanswered) {
      offsetAtAsk = wallOffset(world.clock().monotonicNanos());
    }
    if (server != null) {
      world.network().send(server, message);
    }
    if (server == null || unanswered) {
      toAnyServer.accept(message);
    }
    unanswered = true;
  }
}
