package dev.troupe.craq.chain;

import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.Key;
import dev.troupe.craq.protocol.CraqMessage.Fetch;
import dev.troupe.craq.protocol.CraqMessage.Fetched;
import dev.troupe.craq.protocol.CraqMessage.Sign;
import dev.troupe.craq.protocol.MemberInput;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.store.Store.Durability;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/**
 * A node that copies the chain from its tail while writes go on (CR §3.1). Each answer brings the
 * writes since the last one and the next page, so all keys copied so far are at one number. A page
 * leaves out the items that this node still has from an earlier copy.
 */
final class Joining extends Member {
  private long id = host.random().nextLong();
  private long committed = -1;
  private Optional<Key> after = Optional.empty();
  private Sign sign = Sign.NONE;
  private long answeredAt = host.now();
  private long askedAt;

  Joining(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return builder.onMessage(
        Fetched.class, got -> got.id() == id && sign != Sign.COPY_FAILED, stay(this::onFetched));
  }

  /** A whole copy is never begun again, because the manager may have made it a member by now. */
  @Override
  void onEntry() {
    if (isComplete()) {
      committed = log.committed();
    } else {
      release();
    }
    fetch();
  }

  private boolean isComplete() {
    return log.since() == copy.since();
  }

  private void fetch() {
    askedAt = host.now();
    if (replica.flushes > 0 || sign == Sign.COPY_FAILED) {
      return;
    }
    try {
      Optional<Page> known = isComplete() ? Optional.empty() : Optional.of(nextKnown());
      send(chain.tail().node(), new Fetch(epoch(), id, committed, after, known));
    } catch (UncheckedIOException damaged) { // else each further join would fail at the same place
      getContext().getLog().warn("Deleting the old items of {}", replica.name, damaged);
      log.drop();
      sign = Sign.COPY_FAILED;
    }
  }

  private Page nextKnown() {
    return CopyRules.withoutValues(log.page(after, host.settings().batchBytes()));
  }

  private void onFetched(Fetched got) {
    id++;
    if (got.writes() == null) {
      sign = Sign.COPY_FAILED;
    } else {
      take(got);
      fetch();
    }
    report();
  }

  private void take(Fetched got) {
    got.start().ifPresent(log::restore);
    got.writes().forEach(log::append);
    log.onDurable(log.last());
    log.commit(log.last(), Durability.LOGGED);
    committed = log.committed();
    got.page().ifPresent(this::copy);
    boolean lastPage = got.page().isPresent() && after.isEmpty();
    if (lastPage || (isComplete() && !got.writes().isEmpty())) {
      log.complete(copy.since());
    }
    if (isComplete() && committed == got.committed()) {
      sign = Sign.CAUGHT_UP;
    }
    host.meters().copiedBytes.add(Write.size(got.writes()));
    answeredAt = host.now();
  }

  private void copy(Page page) {
    log.copy(page);
    after = page.next();
    page.entries().stream()
        .filter(entry -> entry.item() != null)
        .forEach(entry -> host.meters().copiedBytes.add(entry.item().value().length));
  }

  @Override
  void onTick() {
    long now = host.now();
    if (now - answeredAt > host.settings().maxStall().toNanos()) {
      sign = Sign.COPY_FAILED;
    } else if (now - askedAt > host.settings().repeatAfter().toNanos()) {
      fetch();
    }
  }

  @Override
  Sign sign() {
    return sign;
  }
}
