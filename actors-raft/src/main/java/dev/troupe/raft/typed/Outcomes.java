package dev.troupe.raft.typed;

import dev.troupe.raft.SpeculativeMachine.Diverged;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The {@linkplain Fingerprint fingerprints} that the log keeps of one batch.
 *
 * @param state after the last command; missing where a large state was read a moment ago
 */
record Outcomes(List<Command> commands, OptionalLong state) {
  /** A command as the leader read it, and its reply. */
  record Command(int request, int reply) {}

  private static final byte WITHOUT_STATE = 1;
  private static final byte WITH_STATE = 2;

  byte[] toBytes() {
    ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES + 2 * Integer.BYTES * commands.size());
    out.put(state.isPresent() ? WITH_STATE : WITHOUT_STATE).putLong(state.orElse(0));
    commands.forEach(command -> out.putInt(command.request()).putInt(command.reply()));
    return out.array();
  }

  static Outcomes of(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    byte format = in.get();
    if (format != WITH_STATE && format != WITHOUT_STATE) {
      throw new Diverged("a later version of Troupe has written its log", null);
    }
    long state = in.getLong();
    List<Command> commands = new ArrayList<>();
    while (in.hasRemaining()) {
      commands.add(new Command(in.getInt(), in.getInt()));
    }
    return new Outcomes(
        commands, format == WITH_STATE ? OptionalLong.of(state) : OptionalLong.empty());
  }
}
