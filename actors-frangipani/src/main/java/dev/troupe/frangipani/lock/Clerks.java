package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockEvent.Assigned;
import dev.troupe.frangipani.lock.LockEvent.Closed;
import dev.troupe.frangipani.lock.LockEvent.Expired;
import dev.troupe.frangipani.lock.LockEvent.Leased;
import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Over;
import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Recover;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.lock.LockMessage.Renewed;
import dev.troupe.frangipani.lock.LockMessage.Roster;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.lock.LockMessage.Unmount;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.Leases;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Fence;
import dev.troupe.frangipani.petal.PetalMessage.FenceSet;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The lock server in one epoch: its clerks, their leases, and the recovery of the dead ones. */
final class Clerks {
  /**
   * Petal forgets the writers of an epoch only at its end, so it gets a new one after so many
   * mounts.
   */
  private static final int MOUNTS_PER_FENCE = 1024;

  private static final int MAX_RESERVED_SLOTS = 64;

  private final class Session {
    final Lease lease;
    final Channel channel;
    long heardNanos = world.clock().monotonicNanos();
    long silentTicks;
    String notice = "";
    int lostPaths;

    Session(Lease lease) {
      this.lease = lease;
      channel = new Channel(world.network(), self, lease.clerk(), lease.id(), table.epoch());
      channel.add(new Roster(table.leases()));
    }

    /**
     * The clock makes it safe. The ticks spare the clerks where the server itself has stood still.
     */
    boolean hasRunOut(long now) {
      long length = lease.length().toNanos();
      return now - heardNanos > length && silentTicks * settings.tick().toNanos() > length / 2;
    }
  }

  private final LockSettings settings;
  private final NodeWorld world;
  private final Hints hints;
  private final Address self;
  private final SortedMap<Long, Session> byLease = new TreeMap<>();
  private final Map<Long, Session> byNonce = new HashMap<>();

  /**
   * Those of the last expired leases, the oldest first. A slot decides which inodes a workstation
   * allocates, and the old one may come back with new files in these.
   */
  private final Set<Integer> reservedSlots = new LinkedHashSet<>();

  private ClerkTable table;
  private Leases fenced = Leases.NONE;
  private Leases fence = Leases.NONE;

  Clerks(LockSettings settings, NodeWorld world, Hints hints, Address self, ClerkTable table) {
    this.settings = settings;
    this.world = world;
    this.hints = hints;
    this.self = self;
    this.table = table;
    table.live().forEach(this::open);
    table.expired().forEach(this::askToRecover);
    reserveSlots();
    send();
  }

  /** The lease counts from the receiving, which is later than the clerk's sending. */
  void hear(Renew renew) {
    session(renew)
        .ifPresent(
            session -> {
              session.heardNanos = world.clock().monotonicNanos();
              session.silentTicks = 0;
              session.notice = renew.notice();
              session.lostPaths = renew.lostPaths();
            });
  }

  /**
   * Only when no later server had begun at the sending: that one counts a whole lease from its
   * start.
   */
  List<LockEvent> answer(Renew renew) {
    Optional<Session> session = session(renew);
    if (session.isPresent()) {
      world.network().send(renew.from(), new Renewed(session.get().lease, renew.sentNanos()));
    } else if (renew.lease() == 0) {
      return table
          .admit(renew, settings.lease(), reservedSlots)
          .<LockEvent>map(Leased::new)
          .stream()
          .toList();
    } else {
      world.network().send(renew.from(), new Over(renew.nonce()));
    }
    return List.of();
  }

  private Optional<Session> session(Renew renew) {
    return Optional.ofNullable(byNonce.get(renew.nonce()))
        .filter(session -> renew.lease() == 0 || renew.lease() == session.lease.id());
  }

  List<LockEvent> onUnmount(Unmount unmount) {
    Session session = byNonce.get(unmount.nonce());
    if (session == null) {
      world.network().send(unmount.from(), new Over(unmount.nonce()));
      return List.of();
    }
    return List.of(
        unmount.clean() ? new Closed(session.lease.id()) : new Expired(session.lease.id()));
  }

  /** The steps that are new; none if the lease is over. */
  List<Step> receive(Packet packet) {
    Session session = byLease.get(packet.lease());
    return session == null ? List.of() : session.channel.receive(packet);
  }

  List<LockEvent> onTick() {
    long now = world.clock().monotonicNanos();
    List<LockEvent> events = new ArrayList<>();
    for (Session session : byLease.values()) {
      session.silentTicks++;
      session.channel.tick();
      if (session.hasRunOut(now)) {
        events.add(new Expired(session.lease.id()));
      }
    }
    if (!refusesAllExpired(fence) || table.highest() - fence.highest() > MOUNTS_PER_FENCE) {
      fence = table.leases();
    }
    if (fenced.serial() < fence.serial()) {
      world.broadcast(PetalMessage.MANAGER, new Fence(self, fence));
    }
    return events.isEmpty() ? assignments() : events;
  }

  List<LockEvent> onFenceSet(FenceSet set) {
    if (set.leases().serial() > fenced.serial()) {
      fenced = set.leases();
    }
    return assignments();
  }

  /**
   * A replay begins only when neither the log's owner nor an earlier recoverer can write any more.
   */
  private List<LockEvent> assignments() {
    if (byLease.isEmpty() || !refusesAllExpired(fenced)) {
      return List.of();
    }
    // The renewals of a suspected one may arrive although nothing reaches it.
    Comparator<Session> liveliestFirst =
        Comparator.comparing((Session session) -> hints.suspects(session.lease.clerk().node()))
            .thenComparingLong(session -> session.silentTicks);
    long liveliest = Collections.min(byLease.values(), liveliestFirst).lease.id();
    return table.expired().stream()
        .filter(dead -> !byLease.containsKey(dead.recoverer()))
        .<LockEvent>map(dead -> new Assigned(dead.id(), liveliest))
        .toList();
  }

  private boolean refusesAllExpired(Leases leases) {
    return table.expired().stream().allMatch(dead -> leases.isOver(dead.id()));
  }

  /** Acts on an event that is durable. */
  void follow(LockEvent event, ClerkTable after) {
    table = after;
    if (event instanceof Leased leased) {
      open(leased.lease());
    } else if (event instanceof Expired expired) {
      end(expired.lease());
      reserveSlots();
    } else if (event instanceof Assigned assigned) {
      table.expired().stream()
          .filter(dead -> dead.id() == assigned.lease())
          .forEach(this::askToRecover);
    } else if (event instanceof Closed closed) {
      end(closed.lease());
    }
  }

  private void reserveSlots() {
    table.expired().forEach(dead -> reservedSlots.add(dead.slot()));
    while (reservedSlots.size() > MAX_RESERVED_SLOTS) {
      reservedSlots.remove(reservedSlots.iterator().next());
    }
  }

  private void open(Lease lease) {
    Session session = new Session(lease);
    byLease.put(lease.id(), session);
    byNonce.put(lease.nonce(), session);
  }

  private void end(long lease) {
    Session session = byLease.remove(lease);
    if (session != null) {
      byNonce.remove(session.lease.nonce());
      world.network().send(session.lease.clerk(), new Over(session.lease.nonce()));
      Roster roster = new Roster(table.leases());
      byLease.values().forEach(other -> other.channel.add(roster));
    }
  }

  private void askToRecover(Lease dead) {
    tell(dead.recoverer(), new Recover(dead.id(), dead.slot()));
  }

  void tell(long lease, Step step) {
    Session session = byLease.get(lease);
    if (session != null) {
      session.channel.add(
          step instanceof Grant grant && session.channel.spaceForBlocks() == 0
              ? new Grant(grant.lock(), grant.mode(), grant.alone(), List.of())
              : step);
    }
  }

  void send() {
    byLease.values().forEach(session -> session.channel.send());
  }

  LockStatus status(boolean recovering, int locks) {
    return new LockStatus(
        recovering,
        byLease.size(),
        table.expired().size(),
        locks,
        byLease.values().stream()
            .map(session -> session.notice)
            .filter(it -> !it.isEmpty())
            .toList(),
        byLease.values().stream().mapToInt(session -> session.lostPaths).sum());
  }
}
