package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.ResendBackoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * One end of a reliable, ordered stream of steps (go-back-N). Acknowledgements travel with the
 * steps of the other direction, or at the next tick.
 */
final class Channel {
  private static final int WINDOW = 8192;

  private static final int BLOCK_BYTES = 16 << 10;
  private static final int STEPS_WITH_BLOCKS = 16;

  private final Network network;
  private final Address self;
  private final Address peer;
  private final long lease;
  private final long epoch;
  private final Deque<Step> unsent = new ArrayDeque<>();
  private final Deque<Step> unacknowledged = new ArrayDeque<>();
  private final ResendBackoff backoff = new ResendBackoff();
  private long acknowledged;
  private long received;
  private boolean owesAcknowledgement;
  private int stalledTicks;

  Channel(Network network, Address self, Address peer, long lease, long epoch) {
    this.network = network;
    this.self = self;
    this.peer = peer;
    this.lease = lease;
    this.epoch = epoch;
  }

  void add(Step step) {
    unsent.add(step);
  }

  /** Bytes of blocks that the next step may carry. One packet must hold all that is under way. */
  int spaceForBlocks() {
    return unsent.size() + unacknowledged.size() < STEPS_WITH_BLOCKS ? BLOCK_BYTES : 0;
  }

  /** The steps that are new. */
  List<Step> receive(Packet packet) {
    if (packet.epoch() != epoch) {
      return List.of();
    }
    backoff.reset();
    while (acknowledged < packet.received() && unacknowledged.poll() != null) {
      acknowledged++;
      stalledTicks = 0;
    }
    int count = packet.steps().size();
    owesAcknowledgement |= count > 0;
    long known = received - packet.first();
    if (known < 0 || known >= count) {
      return List.of();
    }
    received = packet.first() + count;
    return packet.steps().subList((int) known, count);
  }

  /** Sends what has gathered. */
  void send() {
    if (unsent.isEmpty() || unacknowledged.size() == WINDOW) {
      return;
    }
    long first = acknowledged + unacknowledged.size();
    List<Step> steps = new ArrayList<>();
    while (!unsent.isEmpty() && unacknowledged.size() < WINDOW) {
      steps.add(unsent.element());
      unacknowledged.add(unsent.remove());
    }
    transmit(first, steps);
  }

  void tick() {
    if (!unacknowledged.isEmpty() && ++stalledTicks % 3 == 0 && backoff.tick()) {
      transmit(acknowledged, List.copyOf(unacknowledged));
    } else if (owesAcknowledgement) {
      transmit(acknowledged, List.of());
    }
  }

  private void transmit(long first, List<Step> steps) {
    owesAcknowledgement = false;
    network.send(peer, new Packet(self, lease, epoch, first, received, steps));
  }
}
