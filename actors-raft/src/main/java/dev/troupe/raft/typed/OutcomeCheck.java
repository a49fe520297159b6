package dev.troupe.raft.typed;

import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Compares a member's outcomes with the recorded ones. The state decides where the log has its
 * fingerprint, so that an edit of a reply alone is no divergence.
 */
final class OutcomeCheck {
  private final SortedSet<String> uncheckedCommands = new TreeSet<>();
  private Optional<Outcomes> batch = Optional.empty();
  private Iterator<Outcomes.Command> rest;
  private Optional<String> suspect = Optional.empty();

  private long bits;

  /** Compares only these bits of the state's hash, until all of them have agreed once. */
  OutcomeCheck(long bits) {
    this.bits = bits;
  }

  long bits() {
    return bits;
  }

  /** The log follows this member's own state from here on. */
  void compareAllBits() {
    bits = Fingerprint.ALL_BITS;
  }

  void begin(Outcomes recorded) {
    batch = Optional.of(recorded);
    rest = recorded.commands().iterator();
  }

  boolean isUnderWay() {
    return batch.isPresent();
  }

  /** Takes the next command's outcome; false if its reply is not the recorded one. */
  boolean next(long index, String name, Outcomes.Command own) {
    Outcomes.Command recorded = rest.next();
    uncheckedCommands.add(name);
    if (suspect.isEmpty() && !recorded.equals(own)) {
      String how =
          recorded.request() == own.request()
              ? "gives another reply than the acknowledged one"
              : "is read with other values than it was written with";
      suspect = Optional.of("the command %s at entry %s %s".formatted(name, index, how));
    }
    return recorded.reply() == own.reply();
  }

  void skip() {
    rest.next();
  }

  /** Ends the batch if all its commands have run, and returns its difference. */
  Optional<String> endIfWhole(long index, Supplier<OptionalLong> ownState) {
    if (batch.isEmpty() || rest.hasNext()) {
      return Optional.empty();
    }
    OptionalLong recorded = batch.get().state();
    Optional<String> first = suspect;
    batch = Optional.empty();
    suspect = Optional.empty();
    if (recorded.isEmpty()) {
      return first;
    }
    String names = String.join(" or ", uncheckedCommands);
    uncheckedCommands.clear();
    OptionalLong own = ownState.get();
    if (recorded.equals(own)) {
      compareAllBits();
      return Optional.empty();
    } else if (bits == Fingerprint.NO_BITS) {
      return first;
    } else if (Fingerprint.agree(recorded.getAsLong(), own, bits)) {
      return Optional.empty();
    }
    String other =
        names.isEmpty()
            ? "the state at entry %s is not the acknowledged one".formatted(index)
            : "the command %s up to entry %s leads to another state than the acknowledged one"
                .formatted(names, index);
    return first.or(() -> Optional.of(other));
  }
}
