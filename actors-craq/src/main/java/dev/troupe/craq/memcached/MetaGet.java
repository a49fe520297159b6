package dev.troupe.craq.memcached;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.craq.CraqException;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import dev.troupe.craq.protocol.Marks;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.CompletionStage;

/** One {@code mg}. It writes only to touch the item, or to win the right to recache it. */
final class MetaGet {
  /**
   * The outcome; the item is null for a miss.
   *
   * @param former the item before this command, or null
   */
  record Found(Item item, Item former, boolean won) {
    static final Found NOTHING = new Found(null, null, false);
  }

  private final MetaLine line;
  private final Stats stats;
  private final Expiry touch;
  private final Expiry vivify;
  private final Expiry recache;
  private final long knownVersion;

  MetaGet(MetaLine line, Stats stats) {
    line.refuse('h', "reads are not recorded");
    line.refuse('l', "reads are not recorded");
    this.line = line;
    this.stats = stats;
    touch = line.expiry('T');
    vivify = line.expiryOfNew();
    recache = line.expiry('R');
    knownVersion = line.number('C', 0);
  }

  Request<Found> request() {
    return new Request<>(
        Access.KEY, line.key, 0, craq -> Attempts.untilDecided(() -> read(craq)), this::write);
  }

  private CompletionStage<Found> read(MetaCraq craq) {
    return craq.get(line.key)
        .thenCompose(it -> it.isEmpty() ? onMiss(craq) : onHit(craq, it.get()));
  }

  private CompletionStage<Found> onMiss(MetaCraq craq) {
    return vivify == null
        ? completedFuture(Found.NOTHING)
        : craq.vivify(line.key, vivify).thenApply(this::vivified);
  }

  private Found vivified(Result result) {
    if (result.status() == Result.Status.NO_ROOM) { // after a miss no client would recache
      throw new CraqException(CraqException.Reason.UNAVAILABLE, "out of memory storing object");
    }
    Item empty = new Item(new byte[0], 0, MetaLine.atMillis(vivify), Marks.version(result.token()));
    return result.isDone() ? new Found(empty, null, true) : null;
  }

  private CompletionStage<Found> onHit(MetaCraq craq, Item former) {
    return touch == null
        ? claimIfDue(craq, former, former)
        : craq.getAndTouch(line.key, touch)
            .thenCompose(it -> it.isEmpty() ? onMiss(craq) : claimIfDue(craq, it.get(), former));
  }

  private CompletionStage<Found> claimIfDue(MetaCraq craq, Item item, Item former) {
    long end = recache == null ? 0 : line.expirySeenBy('R', former);
    boolean endsSoon = end != 0 && end < MetaLine.atMillis(recache);
    if (craq instanceof ReadOnlyCraq
        || Marks.isClaimed(item)
        || !(endsSoon || Marks.isStale(item))) {
      return completedFuture(new Found(item, former, false));
    }
    return craq.ifToken(item.token())
        .claim(line.key)
        .thenApply(claim -> claim.isDone() ? new Found(item, former, true) : null);
  }

  private void write(ByteBuf out, Found found, Throwable failure) {
    if (failure != null) {
      Lines.line(out, Lines.serverError(failure));
      return;
    }
    stats.read(touch != null, found.item() != null);
    if (found.item() != null) {
      writeHit(out, found);
    } else if (!line.has('q')) {
      Lines.line(out, line.answer("EN", flag -> null));
    }
  }

  private void writeHit(ByteBuf out, Found found) {
    Item item = found.item();
    boolean withValue = line.has('v') && knownVersion != Marks.version(item.token());
    Lines.line(
        out,
        line.answer(withValue ? "VA " + item.value().length : "HD", flag -> value(flag, found))
            + (Marks.isClaimed(item) ? " Z" : "")
            + (Marks.isStale(item) ? " X" : "")
            + (found.won() ? " W" : ""));
    if (withValue) {
      Lines.line(out.ensureWritable(item.value().length + 2).writeBytes(item.value()), "");
    }
  }

  private Object value(char flag, Found found) {
    Item item = found.item();
    return switch (flag) {
      case 'c' -> Marks.version(item.token());
      case 'f' -> Integer.toUnsignedLong(item.flags());
      case 's' -> item.value().length;
      case 't' -> line.secondsLeft(found.former());
      default -> null;
    };
  }
}
