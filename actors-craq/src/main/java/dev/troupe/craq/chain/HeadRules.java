package dev.troupe.craq.chain;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.Command.Op;
import dev.troupe.craq.protocol.Marks;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.protocol.Write.Totals;
import java.nio.ByteBuffer;

/**
 * Decides one command on the key's newest version (CRAQ §4.1), as memcached's protocol describes
 * it.
 *
 * @param number of the write, which is also the token of a new value
 * @param totals of the chain before it
 * @param now by the head's clock, which alone decides on expiry
 * @param full whether a member has no space
 */
record HeadRules(long number, Caller caller, Totals totals, long now, boolean full) {
  /** The item that the key is to have, or null. */
  private record Outcome(Item item, Result result) {}

  /** The old item is null if there is none. */
  Write decide(Command command, Item old) {
    if (command.op() == Op.FLUSH) {
      return flush(command.expiry().atMillis(now));
    }
    Item live = old == null || old.isExpired(now) ? null : old;
    Outcome outcome = outcome(command, live);
    Item next = outcome.item();
    Key key = command.key();
    boolean read = command.wantsItem() && next != null; // the tail answers with the write's item
    if (next != null && next.isExpired(now) && !read) {
      next = null;
    }
    if (!read && (old == null ? next == null : live != null && !outcome.result().isDone())) {
      return new Write(number, caller, outcome.result(), null, null, false, totals);
    }
    return new Write(
        number, caller, outcome.result(), key, next, false, totals.replacing(key, old, next));
  }

  private Write flush(long at) {
    boolean due = at != 0 && at <= now;
    Totals after = due ? Totals.NONE : new Totals(totals.items(), totals.bytes(), at);
    return new Write(number, caller, Result.of(Status.DONE), null, null, due, after);
  }

  private Outcome outcome(Command command, Item live) {
    if (command.token() != null
        && (live == null || Marks.version(live.token()) != Marks.version(command.token()))) {
      return refuse(live, live == null ? Status.NOT_FOUND : Status.EXISTS);
    }
    if (live == null) {
      return switch (command.op()) {
        case SET, ADD -> store(null, command.value(), command, 0);
        case VIVIFY ->
            put(
                null,
                new Item(new byte[0], 0, command.expiry().atMillis(now), number | Marks.CLAIMED),
                0);
        case INCREMENT, DECREMENT ->
            command.expiry() == null
                ? refuse(null, Status.NOT_FOUND)
                : store(null, decimal(command.initial()), command, command.initial());
        default -> refuse(null, Status.NOT_FOUND);
      };
    }
    return switch (command.op()) {
      case SET, REPLACE -> store(live, command.value(), command, 0);
      case ADD, VIVIFY -> refuse(live, Status.EXISTS);
      case APPEND -> change(live, join(live.value(), command.value()), 0);
      case PREPEND -> change(live, join(command.value(), live.value()), 0);
      case INCREMENT, DECREMENT -> count(live, command);
      case INCREMENT_AND_TOUCH, DECREMENT_AND_TOUCH -> countAndTouch(live, command);
      case CLAIM ->
          Marks.isClaimed(live)
              ? refuse(live, Status.EXISTS)
              : keepValue(live, live.expiresAtMillis(), live.token() | Marks.CLAIMED);
      case INVALIDATE ->
          invalidate(live, command.expiry() == null ? live.expiry() : command.expiry());
      case DELETE -> new Outcome(null, Result.of(Status.DONE));
      case TOUCH, GET_AND_TOUCH -> touch(live, command.expiry().atMillis(now));
      case GET, FLUSH -> touch(live, live.expiresAtMillis());
    };
  }

  private Outcome store(Item live, byte[] value, Command command, long counter) {
    Item item = new Item(value, command.flags(), command.expiry().atMillis(now), number);
    return put(live, item, counter);
  }

  private Outcome change(Item live, byte[] value, long counter) {
    return put(live, new Item(value, live.flags(), live.expiresAtMillis(), number), counter);
  }

  private Outcome put(Item live, Item item, long counter) {
    if (item.value().length > Item.MAX_BYTES) {
      return refuse(live, Status.TOO_LARGE);
    }
    return full
        ? refuse(live, Status.NO_ROOM)
        : new Outcome(item, new Result(Status.DONE, number, counter));
  }

  private static Outcome touch(Item live, long expiresAt) {
    return keepValue(live, expiresAt, live.token());
  }

  private Outcome invalidate(Item live, Expiry expiry) {
    return keepValue(live, expiry.atMillis(now), number | Marks.STALE);
  }

  private static Outcome keepValue(Item live, long expiresAt, long token) {
    Item item = new Item(live.value(), live.flags(), expiresAt, token);
    return new Outcome(item, new Result(Status.DONE, token, 0));
  }

  private Outcome countAndTouch(Item live, Command command) {
    Outcome counted = count(touch(live, command.expiry().atMillis(now)).item(), command);
    return counted.result().isDone() ? counted : new Outcome(live, counted.result());
  }

  private static Outcome refuse(Item live, Status why) {
    return new Outcome(live, Result.of(why));
  }

  private Outcome count(Item live, Command command) {
    long old;
    try {
      old = Long.parseUnsignedLong(new String(live.value(), US_ASCII).strip());
    } catch (NumberFormatException none) {
      return refuse(live, Status.NOT_A_NUMBER);
    }
    long delta = command.delta();
    long lowered = Long.compareUnsigned(old, delta) < 0 ? 0 : old - delta;
    boolean up = command.op() == Op.INCREMENT || command.op() == Op.INCREMENT_AND_TOUCH;
    long next = up ? old + delta : lowered;
    return change(live, decimal(next), next);
  }

  private static byte[] decimal(long unsigned) {
    return Long.toUnsignedString(unsigned).getBytes(US_ASCII);
  }

  private static byte[] join(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }
}
