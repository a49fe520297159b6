package dev.troupe.craq.chain;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Fetch;
import dev.troupe.craq.protocol.CraqMessage.Fetched;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Scan;
import dev.troupe.craq.protocol.CraqMessage.Scanned;
import dev.troupe.craq.protocol.Marks;
import dev.troupe.craq.protocol.MemberInput;
import dev.troupe.craq.protocol.SavedLog;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.store.Store.Durability;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** What the last member does: it commits, answers the routers, and feeds a joiner. */
final class Committer {
  private final Member member;
  private final ChainLog log;

  /** That of a joiner which has everything, until there is more. */
  private Fetch held;

  private long answeredId;

  Committer(Member member) {
    this.member = member;
    this.log = member.log;
  }

  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return builder
        .onMessage(Read.class, member.stay(this::onRead))
        .onMessage(Scan.class, member.stay(this::onScan))
        .onMessage(Fetch.class, member.stay(this::onFetch));
  }

  /** The tail answers the router itself, which saves the way back along the chain (CR §3). */
  void commit() {
    if (log.stable() == log.committed()) {
      return;
    }
    for (Write write : log.commit(log.stable(), Durability.UNLOGGED)) {
      Caller caller = write.caller();
      if (caller != null) {
        member.reply(caller, new Done(write.result(), caller.wantsItem() ? write.item() : null));
      }
      if (member.chain.joiner().isPresent()) {
        member.replica.backlog.add(write);
      }
    }
    if (held != null) {
      answer(held);
    }
  }

  private void onRead(Read read) {
    member.host.meters().cleanReads.increment();
    member.answer(read);
  }

  private void onScan(Scan scan) {
    Page page = log.page(scan.after(), member.host.settings().batchBytes());
    long now = member.host.clock().wallMillis();
    boolean cleared = log.totals().isClearDue(now);
    List<Entry> live =
        page.entries().stream()
            .filter(entry -> !cleared && !entry.item().isExpired(now))
            .filter(entry -> !Marks.awaitsValue(entry.item())) // a restore would drop its marks
            .toList();
    if (member.host.mayRead(member.chain.number(), member.epoch())) {
      member.reply(scan.caller(), new Scanned(new Page(live, page.next())));
    }
  }

  /** It is held only right after an answer; a repeat is answered, as a heartbeat. */
  private void onFetch(Fetch fetch) {
    boolean idle = fetch.known().isEmpty() && fetch.committed() == log.committed();
    if (idle && held == null && fetch.id() == answeredId + 1) {
      held = fetch;
    } else {
      answer(fetch);
    }
  }

  private void answer(Fetch fetch) {
    held = null;
    answeredId = fetch.id();
    long batch = member.host.settings().batchBytes();
    boolean first = fetch.committed() < 0;
    List<Write> writes =
        first ? List.of() : member.replica.backlog.after(fetch.committed(), log.committed(), batch);
    long space = writes == null ? 0 : batch - Write.size(writes);
    // With space left the writes reach the last commit, which is the state that a page shows.
    Optional<Page> page =
        fetch
            .known()
            .filter(known -> space > 0)
            .map(known -> CopyRules.differences(log.page(fetch.after(), space), known));
    Optional<SavedLog> start = first ? Optional.of(log.start()) : Optional.empty();
    member.send(
        member.chain.joiner().orElseThrow().node(),
        new Fetched(member.epoch(), fetch.id(), start, writes, page, log.committed()));
  }
}
