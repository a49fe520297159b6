package dev.troupe.raft.typed;

import dev.troupe.raft.SpeculativeMachine.Diverged;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A serialized state with the {@linkplain Fingerprint#byField sums of its fields}. They show when a
 * serializer drops a field in silence, as Jackson does with one that was renamed.
 */
final class TypedSnapshot {
  /** Names the commands that have run, and has no sums. */
  private static final int WITH_COMMANDS = 1;

  private static final int WITH_SUMS = 2;

  private final List<String> commands;
  private final String manifest;
  private final SortedMap<String, Long> sums;
  private final byte[] state;

  private TypedSnapshot(
      List<String> commands, String manifest, SortedMap<String, Long> sums, byte[] state) {
    this.commands = commands;
    this.manifest = manifest;
    this.sums = sums;
    this.state = state;
  }

  /**
   * Reads the bytes back, because a snapshot takes the place of the log.
   *
   * @throws IllegalArgumentException if they do not give the state again
   */
  static TypedSnapshot verified(
      Codec codec, Object state, SortedMap<String, Long> sums, byte[] bytes) {
    Object copy = codec.read(bytes);
    SortedMap<String, Long> ofCopy = Fingerprint.byField(copy);
    List<String> lost = lost(sums, ofCopy);
    if (!lost.isEmpty() && !copy.equals(state)) {
      throw new IllegalArgumentException(
          "the state's serializer drops or alters %s; mend it, or mark a cache as transient"
              .formatted(String.join(", ", lost)));
    }
    return new TypedSnapshot(List.of(), codec.manifest(copy), ofCopy, bytes);
  }

  /** Empty if the state does not survive its serializer, which the next snapshot reports. */
  static Optional<byte[]> faithfulBytes(Codec codec, Object state) {
    try {
      return Optional.of(
          verified(codec, state, Fingerprint.byField(state), codec.write(state)).state);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** A field may have another name by now, so any field with its sum will do. */
  private static List<String> lost(SortedMap<String, Long> before, SortedMap<String, Long> after) {
    return before.keySet().stream().filter(it -> !after.containsValue(before.get(it))).toList();
  }

  byte[] state() {
    return state;
  }

  /** Says how this version's reading of the state may differ from what was written. */
  Optional<String> difference(RaftBehavior<?> behavior, Codec codec, Object restored) {
    List<String> lost = sums.isEmpty() ? List.of() : lost(sums, Fingerprint.byField(restored));
    if (!lost.isEmpty() && manifest.equals(codec.manifest(restored))) {
      return Optional.of(
          ("this version loses or alters %s when it reads the snapshot (to rename or drop a field,"
                  + " give its serializer a migration)")
              .formatted(String.join(", ", lost)));
    }
    return commands.stream()
        .filter(command -> !behavior.handles(command) && !codec.migrates(command))
        .findFirst()
        .map(command -> "its snapshot results from the unknown command " + command);
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeByte(WITH_SUMS);
    out.writeUTF(manifest);
    out.writeInt(sums.size());
    for (var sum : sums.entrySet()) {
      out.writeUTF(sum.getKey());
      out.writeLong(sum.getValue());
    }
    out.write(state);
  }

  static TypedSnapshot readFrom(DataInputStream in) throws IOException {
    int format = in.readByte();
    if (format != WITH_COMMANDS && format != WITH_SUMS) {
      throw new Diverged("a later version of Troupe has written its snapshot", null);
    }
    String manifest = format == WITH_SUMS ? in.readUTF() : "";
    List<String> commands = new ArrayList<>();
    SortedMap<String, Long> sums = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      if (format == WITH_SUMS) {
        sums.put(in.readUTF(), in.readLong());
      } else {
        commands.add(in.readUTF());
      }
    }
    return new TypedSnapshot(commands, manifest, sums, in.readAllBytes());
  }
}
