package dev.troupe.vmft.protocol;

import dev.troupe.vmft.protocol.VmMessage.Segment;
import java.util.List;
import java.util.function.Consumer;

/** One end of a session between a gateway and the guest. A session outlasts a takeover. */
public final class Link {
  /** Below this an acknowledgement waits for other traffic, or for the next tick. */
  private static final int ACKNOWLEDGE_BYTES = 128 << 10;

  public final long session;
  public final SendBuffer<Packet> out;
  private long received;
  private long safe;
  private long told;
  private long silentTicks;

  public Link(long session, long acknowledged, long received) {
    this.session = session;
    this.out = new SendBuffer<>(acknowledged, Packet::size);
    this.received = received;
    this.safe = received;
  }

  /** The packets that are new; repeated ones are dropped (§2.2). */
  public List<Packet> receive(Segment segment) {
    silentTicks = 0;
    out.acknowledge(segment.acknowledged());
    List<Packet> news = SendBuffer.news(received, segment.from(), segment.packets(), Packet::size);
    for (Packet packet : news) {
      received += packet.size();
    }
    return news;
  }

  /** Lets the other end have the output up to here, and forget its input up to there. */
  public void release(long output, long input) {
    out.release(output);
    safe = input;
  }

  public void releaseAll() {
    release(out.end(), received);
  }

  public void flush(long epoch, String self, Consumer<Segment> send) {
    if (out.flush(
        (from, packets) -> send.accept(new Segment(epoch, self, session, from, packets, safe)))) {
      told = safe;
    } else if (safe - told >= ACKNOWLEDGE_BYTES) {
      send.accept(heartbeat(epoch, self));
    }
  }

  public Segment heartbeat(long epoch, String self) {
    told = safe;
    return new Segment(epoch, self, session, 0, List.of(), safe);
  }

  /** Gives for how many ticks the other end has been silent. */
  public long tick() {
    out.tick();
    return ++silentTicks;
  }
}
