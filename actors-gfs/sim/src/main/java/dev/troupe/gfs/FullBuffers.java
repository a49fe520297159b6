package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Push;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import dev.troupe.testkit.sim.Counts;
import java.util.List;

/**
 * Has pushed data refused as by a chunkserver without memory for them, which a run's small chunks
 * never cause. The rest of the chain gets them, as it does from a real one. Every other time the
 * connection is full instead.
 */
final class FullBuffers {
  private static final int IN_A_ROW = 3;

  private int left;
  private long refused;

  /** The next few pushes find no space. */
  void strike() {
    left = IN_A_ROW;
  }

  Network over(Network network) {
    return new ForwardingNetwork() {
      @Override
      public Network network() {
        return network;
      }

      @Override
      public boolean isCongested(Address process) {
        if (left == 0 || refused % 2 == 0) {
          return false;
        }
        left--;
        refused++;
        return true;
      }

      @Override
      public void send(Address to, KryoMessage message) {
        if (left > 0 && message instanceof Push push) {
          refuse(network, push);
        } else {
          network.send(to, message);
        }
      }
    };
  }

  private void refuse(Network network, Push push) {
    left--;
    refused++;
    if (!push.chain().isEmpty()) {
      List<Address> rest = List.copyOf(push.chain().subList(1, push.chain().size()));
      network.send(
          push.chain().get(0),
          new Push(push.replyTo(), push.data(), push.bytes(), push.sums(), rest));
    }
    if (push.replyTo() != null) {
      network.send(push.replyTo(), new Refused(push.data().number(), Refusal.BUSY, "no room"));
    }
  }

  Counts exercised() {
    return Counts.NONE.with("pushes that found no room", refused);
  }
}
