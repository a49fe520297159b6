package dev.troupe.craq;

import dev.troupe.craq.Result.Status;
import dev.troupe.testkit.judge.Model;

/**
 * One key of a memcached, for the judge; it shares no rule with the head. Each stored value has
 * flags of its own, so value and flags together stand for a token.
 */
final class ItemModel implements Model<ItemModel.Held> {
  /** What a key holds; the value is null if there is no item. */
  record Held(String value, int flags, boolean stale, boolean claimed) {
    static final Held NOTHING = new Held(null, 0);

    Held(String value, int flags) {
      this(value, flags, false, false);
    }

    Held marked(boolean isStale, boolean isClaimed) {
      return new Held(value, flags, isStale, isClaimed);
    }

    @Override
    public String toString() {
      return value == null
          ? "nothing"
          : value + "/" + flags + (stale ? " stale" : "") + (claimed ? " claimed" : "");
    }
  }

  enum Kind {
    GET,
    SET,
    ADD,
    REPLACE,
    CAS,
    APPEND,
    INCREMENT,
    DELETE,
    VIVIFY,
    CLAIM,
    INVALIDATE,
    CLEAR,
    /** The item with these flags ends, if the key still has it. */
    EXPIRE
  }

  /** The expected item is that of a {@code CAS}. */
  record Ask(Kind kind, Held given, Held expected) {
    @Override
    public String toString() {
      return kind
          + (given == null ? "" : " " + given)
          + (expected == null ? "" : " if " + expected);
    }
  }

  @Override
  public Held initial() {
    return Held.NOTHING;
  }

  @Override
  public boolean isQuery(Object input) {
    return ((Ask) input).kind() == Kind.GET;
  }

  @Override
  public Step<Held> apply(Held held, Object input) {
    Ask ask = (Ask) input;
    Step<Held> stored = new Step<>(ask.given(), Status.DONE);
    Step<Held> emptied = new Step<>(Held.NOTHING, Status.DONE);
    Step<Held> exists = new Step<>(held, Status.EXISTS);
    Step<Held> missing = new Step<>(held, Status.NOT_FOUND);
    boolean has = held.value() != null;
    return switch (ask.kind()) {
      case GET -> new Step<>(held, held);
      case SET -> stored;
      case ADD -> has ? exists : stored;
      case REPLACE -> has ? stored : missing;
      case CAS ->
          !has
              ? missing
              : held.marked(held.stale(), false).equals(ask.expected()) ? stored : exists;
      case APPEND ->
          has
              ? new Step<>(new Held(held.value() + ask.given().value(), held.flags()), Status.DONE)
              : missing;
      case INCREMENT -> has ? increment(held) : missing;
      case DELETE -> has ? emptied : missing;
      case VIVIFY -> has ? exists : new Step<>(new Held("", 0, false, true), Status.DONE);
      case CLAIM ->
          !has
              ? missing
              : held.claimed() ? exists : new Step<>(held.marked(held.stale(), true), Status.DONE);
      case INVALIDATE -> has ? new Step<>(held.marked(true, false), Status.DONE) : missing;
      case CLEAR -> emptied;
      case EXPIRE -> held.flags() == ask.given().flags() ? emptied : exists;
    };
  }

  private static Step<Held> increment(Held held) {
    if (held.value().isEmpty() || !held.value().chars().allMatch(Character::isDigit)) {
      return new Step<>(held, Status.NOT_A_NUMBER);
    }
    long next = Long.parseLong(held.value()) + 1;
    return new Step<>(new Held(Long.toString(next), held.flags()), next);
  }
}
