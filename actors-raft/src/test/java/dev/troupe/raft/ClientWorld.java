package dev.troupe.raft;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.client.ClientBounds;
import dev.troupe.raft.client.ClientSetup;
import dev.troupe.raft.protocol.RaftNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A client's surroundings made by hand: a network that writes down, a clock that is set. */
public final class ClientWorld implements RaftNetwork, RaftClock {

  /** Something that was sent. */
  public record Sent(String to, Object message) {}

  /** A call that writes down how it ended. */
  public static final class Asked extends Call {
    public final List<String> ends = new ArrayList<>();
    private final Object source;
    public long millisLeft = -1; // the usual time

    public Asked(Kind kind, String payload, Object source) {
      super(kind, AppendMachine.bytes(payload));
      this.source = source;
    }

    public Asked(String payload, long session, long sequence, long acknowledged) {
      super(Kind.WRITE, AppendMachine.bytes(payload), session, sequence, acknowledged);
      this.source = this;
    }

    @Override
    public Object source() {
      return source == null ? this : source;
    }

    @Override
    public long timeLeft(long usual) {
      return millisLeft < 0 ? usual : millisLeft * 1_000_000;
    }

    @Override
    public void onReply(byte[] reply) {
      ends.add(AppendMachine.text(reply));
    }

    @Override
    public void onFailure(CallFailure failure) {
      ends.add(failure.name());
    }
  }

  final List<Sent> sent = new ArrayList<>();
  public final ClientBounds bounds;
  public final ClientSetup setup;
  public long millis;

  public ClientWorld(String overrides) {
    RaftSettings settings =
        RaftSettings.of(ConfigFactory.parseString(overrides).withFallback(ConfigFactory.load()));
    bounds = new ClientBounds(settings.client());
    setup = new ClientSetup("g", "n3", settings, this, new SplittableRandom(1), this, bounds);
  }

  /** A call that has been taken in. */
  public Asked asked(Call.Kind kind, String payload) {
    return entered(new Asked(kind, payload, null));
  }

  Asked asked(Call.Kind kind, String payload, Object source) {
    return entered(new Asked(kind, payload, source));
  }

  public Asked entered(Asked call) {
    if (!bounds.enter(call)) {
      throw new AssertionError("no room");
    }
    return call;
  }

  /** Takes what was sent so far. */
  public List<Sent> take() {
    List<Sent> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  @Override
  public void toMember(String node, Object message) {
    sent.add(new Sent(node, message));
  }

  @Override
  public void toClient(String node, Object message) {
    throw new AssertionError("a client sends to members only");
  }

  @Override
  public long monotonicNanos() {
    return millis * 1_000_000;
  }

  @Override
  public long wallMillis() {
    return millis;
  }
}
