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
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** A serialized state with the {@linkplain FieldSums sums of its fields}, and the timers. */
final class TypedSnapshot {
  /** Names the commands that have run, and has no sums. */
  private static final int WITH_COMMANDS = 1;

  private static final int WITH_SUMS = 2;

  /** The timers precede one of the other forms. Without any, this form is left out. */
  private static final int WITH_TIMERS = 3;

  private final List<String> commands;
  private final String manifest;
  private String firstClass = ""; // of the writer's first state; known only after reading
  private List<Timers.Timer> timers = List.of(); // likewise
  private final SortedMap<String, Long> sums;
  private final long bits;
  private final byte[] state;

  private TypedSnapshot(
      List<String> commands,
      String manifest,
      SortedMap<String, Long> sums,
      long bits,
      byte[] state) {
    this.commands = commands;
    this.manifest = manifest;
    this.sums = sums;
    this.bits = bits;
    this.state = state;
  }

  /**
   * Reads the bytes back, because a snapshot takes the place of the log.
   *
   * @param bitsOf gives the {@link #bits} for the copy
   * @throws IllegalArgumentException if they do not give the state again
   */
  static TypedSnapshot verified(
      Codec codec,
      Object state,
      SortedMap<String, Long> sums,
      byte[] bytes,
      ToLongFunction<Object> bitsOf) {
    Object copy = codec.read(bytes);
    SortedMap<String, Long> ofCopy = FieldSums.withEmptyFields(copy);
    List<String> lost = FieldSums.lost(sums, ofCopy);
    if (!lost.isEmpty() && !copy.equals(state)) {
      throw new IllegalArgumentException(
          "the state's serializer drops or alters %s; mend it, or mark a cache as transient"
              .formatted(String.join(", ", lost)));
    }
    return new TypedSnapshot(
        List.of(), codec.manifest(copy), ofCopy, bitsOf.applyAsLong(copy), bytes);
  }

  /** Empty if the state does not survive its serializer, which the next snapshot reports. */
  static Optional<byte[]> faithfulBytes(Codec codec, Object state) {
    try {
      SortedMap<String, Long> sums = FieldSums.of(state);
      byte[] bytes = codec.writeAlike(state);
      return Optional.of(verified(codec, state, sums, bytes, copy -> Fingerprint.ALL_BITS).state);
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      return Optional.empty();
    }
  }

  /** The bits of the log's fingerprints that a state from this snapshot can be held to. */
  long bits() {
    return bits;
  }

  /** Finds a restored state that has the writer's class where this version expects another. */
  private Optional<String> formerClass(RaftBehavior<?> behavior, Object restored) {
    Class<?> type = restored.getClass();
    Object first = behavior.firstState();
    boolean variant =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .anyMatch(parent -> parent.isSealed() && parent.isInstance(first));
    boolean former =
        type.getName().equals(firstClass)
            && type.getClassLoader() != null
            && !type.isInstance(first)
            && !variant;
    return former
        ? Optional.of(
            "the snapshot holds a %s, but the state is now a %s (give its serializer a migration)"
                .formatted(firstClass, first.getClass().getName()))
        : Optional.empty();
  }

  List<Timers.Timer> timers() {
    return timers;
  }

  byte[] state() {
    return state;
  }

  /** Says how this version's reading of the state may differ from what was written. */
  Optional<String> difference(RaftBehavior<?> behavior, Codec codec, Object restored) {
    List<String> lost = FieldSums.lostIn(restored, sums);
    if (!lost.isEmpty() && manifest.equals(codec.manifest(restored))) {
      return Optional.of(
          ("this version loses or alters %s when it reads the snapshot (to rename or drop a field,"
                  + " give its serializer a migration)")
              .formatted(String.join(", ", lost)));
    }
    if (!lost.isEmpty()) {
      LoggerFactory.getLogger(TypedSnapshot.class)
          .warn("{}: the migration of the snapshot drops or alters {}", behavior.group(), lost);
    }
    return commands.stream()
        .filter(command -> !behavior.handles(command) && !codec.migrates(command))
        .findFirst()
        .map(command -> "its snapshot results from the unknown command " + command)
        .or(() -> formerClass(behavior, restored));
  }

  void writeTo(DataOutputStream out, Class<?> ofFirstState, List<Timers.Timer> running)
      throws IOException {
    if (!running.isEmpty()) {
      out.writeByte(WITH_TIMERS);
      Timers.write(running, out);
    }
    out.writeByte(WITH_SUMS);
    out.writeUTF(ofFirstState.getName());
    out.writeUTF(manifest);
    out.writeLong(bits);
    Timers.writeSums(sums, out);
    out.write(state);
  }

  static TypedSnapshot readFrom(DataInputStream in) throws IOException {
    int format = in.readByte();
    if (format == WITH_TIMERS) {
      List<Timers.Timer> timers = Timers.read(in);
      TypedSnapshot read = readFrom(in);
      read.timers = timers;
      return read;
    }
    if (format != WITH_COMMANDS && format != WITH_SUMS) {
      throw new Diverged("a later version of Troupe has written its snapshot", null);
    }
    String firstClass = format == WITH_SUMS ? in.readUTF() : "";
    String manifest = format == WITH_SUMS ? in.readUTF() : "";
    long bits = format == WITH_SUMS ? in.readLong() : Fingerprint.ALL_BITS;
    List<String> commands = new ArrayList<>();
    SortedMap<String, Long> sums = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      if (format == WITH_SUMS) {
        sums.put(in.readUTF(), in.readLong());
      } else {
        commands.add(in.readUTF());
      }
    }
    TypedSnapshot read = new TypedSnapshot(commands, manifest, sums, bits, in.readAllBytes());
    read.firstClass = firstClass;
    return read;
  }
}
