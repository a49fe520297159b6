package dev.troupe.raft.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Holds a behavior's state, and the way back to an earlier one. Keeping the earlier object is not
 * enough, because a handler may have changed it in place. So it is used only if its fingerprint
 * still fits; otherwise the commands run again on a serialized state.
 */
final class StateHistory<S> {
  /** Up to so many values, about a millisecond's work, each batch has the state's fingerprint. */
  private static final long ALWAYS_READ = 50_000;

  /** A larger state is read for at most a fifth of the time. */
  private static final int PAUSE_PER_READING = 4;

  /** A position counts the commands since this history began. */
  private record Serialized(long position, byte[] bytes) {}

  /** Runs a command again, at its log time. */
  interface Rerun<S> {
    S apply(S state, byte[] command, long timeMillis);
  }

  private record Ran(byte[] command, long timeMillis) {}

  private record Checked<S>(
      long position, S state, OptionalLong fingerprint, Optional<String> gap) {}

  private final Codec codec;
  private final Class<?> declared;
  private final Rerun<S> rerun;
  private final List<Ran> commands = new ArrayList<>(); // since the base
  private Serialized base;
  private volatile Serialized offered;
  private Optional<Checked<S>> checked = Optional.empty();
  private Optional<Checked<S>> beforeSurvey = Optional.empty();
  private S state;
  private long committed;
  private boolean large;
  private long nextReading;

  StateHistory(Codec codec, Class<?> declared, Rerun<S> rerun, byte[] bytes) {
    this.codec = codec;
    this.declared = declared;
    this.rerun = rerun;
    this.base = new Serialized(0, bytes);
    this.offered = base;
    this.state = read(base);
  }

  S state() {
    return state;
  }

  long position() {
    return base.position() + commands.size();
  }

  void add(byte[] command, long timeMillis, S next) {
    commands.add(new Ran(command, timeMillis));
    state = next;
  }

  /** The oldest command that was not committed is so now. */
  void commit() {
    committed++;
    rebase(offered);
  }

  /** Offers a snapshot's bytes as the base, from the thread that has read them back. */
  void offer(long position, byte[] bytes) {
    offered = new Serialized(position, bytes);
  }

  private void rebase(Serialized later) {
    if (later.position() > base.position()) {
      commands.subList(0, (int) (later.position() - base.position())).clear();
      base = later;
    }
  }

  OptionalLong fingerprint() {
    if (!isChecked()) {
      check(Fingerprint.ofState());
    }
    return checked.orElseThrow().fingerprint();
  }

  private void check(Fingerprint reading) {
    long start = System.nanoTime();
    OptionalLong hash = reading.of(state, declared);
    checked = Optional.of(new Checked<>(position(), state, hash, reading.gap()));
    large = reading.values() > ALWAYS_READ;
    long end = System.nanoTime();
    nextReading = end + PAUSE_PER_READING * (end - start);
  }

  /** Takes the fingerprint anew before an observer, and returns how many values it has read. */
  long survey(Fingerprint.Observer observer) {
    beforeSurvey = checked;
    Fingerprint reading = Fingerprint.ofState(observer);
    check(reading);
    return reading.values();
  }

  /** Whether handlers have written to the state that was read before the last survey. */
  boolean wasChangedInPlace() {
    return beforeSurvey
        .filter(it -> !it.fingerprint().equals(fingerprintOf(it.state())))
        .isPresent();
  }

  boolean isLarge() {
    return large;
  }

  boolean wasRead() {
    return checked.isPresent();
  }

  /** Safe for any thread. */
  OptionalLong fingerprintOf(Object other) {
    return Fingerprint.ofState().of(other, declared);
  }

  /** Says why the last fingerprint does not cover all of the state. */
  Optional<String> gap() {
    return checked.flatMap(Checked::gap);
  }

  boolean affordsFingerprint() {
    return !large || isChecked() || System.nanoTime() - nextReading >= 0;
  }

  private boolean isChecked() {
    return checked.isPresent() && checked.get().position() == position();
  }

  /**
   * Takes back the command that was added before the last {@link #survey}, for a {@link #repair}.
   */
  void dropSurveyed() {
    commands.remove(commands.size() - 1);
    checked = beforeSurvey;
  }

  /** True if there were any, which calls for a {@link #repair}. */
  boolean dropUncommitted() {
    boolean any = position() > committed;
    commands.subList((int) (committed - base.position()), commands.size()).clear();
    return any;
  }

  /** Undoes whatever a handler has done to the state since the last {@link #add}. */
  void repair() {
    try {
      var unused = rebuild();
    } catch (StackOverflowError e) {
      var unused = DeepStack.call(this::rebuild);
    }
  }

  private S rebuild() {
    Optional<Checked<S>> intact = checked.filter(this::isIntact);
    if (intact.isPresent()) {
      state = rerun(intact.get().state(), intact.get().position(), position());
    } else {
      checked = Optional.empty();
      S atCommit = rerun(read(base), base.position(), committed);
      if (committed > base.position()) { // so that the next repair has less to run
        TypedSnapshot.faithfulBytes(codec, atCommit)
            .filter(bytes -> fingerprintOf(codec.read(bytes)).equals(fingerprintOf(atCommit)))
            .ifPresent(bytes -> rebase(new Serialized(committed, bytes)));
      }
      state = rerun(atCommit, committed, position());
    }
    var unused = fingerprint();
    return state;
  }

  private boolean isIntact(Checked<S> earlier) {
    return earlier.position() >= base.position()
        && earlier.position() <= position()
        && earlier.gap().isEmpty()
        && earlier.fingerprint().equals(fingerprintOf(earlier.state()));
  }

  private S rerun(S from, long first, long last) {
    S result = from;
    for (long at = first; at < last; at++) {
      Ran ran = commands.get((int) (at - base.position()));
      result = rerun.apply(result, ran.command(), ran.timeMillis());
    }
    return result;
  }

  @SuppressWarnings("unchecked") // the bytes were written from an S
  private S read(Serialized serialized) {
    return (S) codec.read(serialized.bytes());
  }
}
