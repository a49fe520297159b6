package dev.troupe.raft.typed;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;

/** The running timers of a behavior, which are part of its replicated state. */
final class Timers {

  /**
   * A command that waits for its time.
   *
   * @param due in log time
   * @param period the delay between firings; 0 for a single one
   * @param command as a caller would frame it
   * @param fingerprint of the command
   * @param sums its {@link FieldSums}, which with its {@code manifest} show a later misreading
   */
  record Timer(
      String key,
      long due,
      long period,
      byte[] command,
      int fingerprint,
      String manifest,
      Map<String, Long> sums) {
    /** Logs keep it, as they do a {@link Fingerprint}. */
    long hash() {
      long hash = Fingerprint.mix(Fingerprint.mix(key.hashCode() + 1L) + due);
      return Fingerprint.mix(Fingerprint.mix(hash + period) + fingerprint);
    }
  }

  /** Gives a key this timer, or none. */
  record Change(String key, Optional<Timer> timer) {}

  private final Map<String, Timer> byKey = new HashMap<>();
  private final NavigableSet<Timer> byTime =
      new TreeSet<>(Comparator.comparingLong(Timer::due).thenComparing(Timer::key));
  private long hash;

  /** Returns the changes that undo these. */
  List<Change> apply(List<Change> changes) {
    if (changes.isEmpty()) {
      return List.of();
    }
    List<Change> undo = new ArrayList<>();
    for (Change change : changes) {
      Optional<Timer> old = Optional.ofNullable(byKey.remove(change.key()));
      old.ifPresent(byTime::remove);
      change.timer().ifPresent(this::add);
      hash -= old.map(Timer::hash).orElse(0L);
      undo.add(new Change(change.key(), old));
    }
    Collections.reverse(undo);
    return undo;
  }

  private void add(Timer timer) {
    byKey.put(timer.key(), timer);
    byTime.add(timer);
    hash += timer.hash();
  }

  /** Ends a timer that fires now, or sets its next time. */
  Change firing(String key, long now) {
    return new Change(
        key,
        Optional.ofNullable(byKey.get(key))
            .filter(it -> it.period() > 0)
            .map(
                it ->
                    new Timer(
                        key,
                        now + it.period(),
                        it.period(),
                        it.command(),
                        it.fingerprint(),
                        it.manifest(),
                        it.sums())));
  }

  Timer first() {
    return byTime.first();
  }

  long nextDue() {
    return byTime.isEmpty() ? Long.MAX_VALUE : first().due();
  }

  long lastDue() {
    return byTime.isEmpty() ? 0 : byTime.last().due();
  }

  /** Adds the timers to a state's fingerprint, so that a member that lacks one does not serve. */
  OptionalLong addedTo(OptionalLong state) {
    return state.isEmpty() ? state : OptionalLong.of(state.getAsLong() + hash);
  }

  /** 0 without timers, so that the fingerprints of older logs stay right. */
  long hash() {
    return hash;
  }

  List<Timer> all() {
    return List.copyOf(byTime);
  }

  static Timers of(List<Timer> all) {
    Timers timers = new Timers();
    all.forEach(timers::add);
    return timers;
  }

  static void write(List<Timer> all, DataOutputStream out) throws IOException {
    out.writeInt(all.size());
    for (Timer timer : all) {
      out.writeUTF(timer.key());
      out.writeLong(timer.due());
      out.writeLong(timer.period());
      out.writeInt(timer.command().length);
      out.write(timer.command());
      out.writeInt(timer.fingerprint());
      out.writeUTF(timer.manifest());
      writeSums(timer.sums(), out);
    }
  }

  static void writeSums(Map<String, Long> sums, DataOutputStream out) throws IOException {
    out.writeInt(sums.size());
    for (var sum : sums.entrySet()) {
      out.writeUTF(sum.getKey());
      out.writeLong(sum.getValue());
    }
  }

  static List<Timer> read(DataInputStream in) throws IOException {
    List<Timer> all = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      all.add(
          new Timer(
              in.readUTF(),
              in.readLong(),
              in.readLong(),
              in.readNBytes(in.readInt()),
              in.readInt(),
              in.readUTF(),
              readSums(in)));
    }
    return all;
  }

  static Map<String, Long> readSums(DataInputStream in) throws IOException {
    Map<String, Long> sums = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      sums.put(in.readUTF(), in.readLong());
    }
    return sums;
  }
}
