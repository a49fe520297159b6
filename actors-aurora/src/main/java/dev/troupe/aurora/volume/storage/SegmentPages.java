package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.StoredPage;
import dev.troupe.aurora.volume.VolumeMessage.Inspect;
import dev.troupe.aurora.volume.VolumeMessage.Inspected;
import dev.troupe.aurora.volume.VolumeMessage.Link;
import dev.troupe.aurora.volume.VolumeMessage.PageRead;
import dev.troupe.aurora.volume.VolumeMessage.PageRead.Outcome;
import dev.troupe.aurora.volume.VolumeMessage.ReadPage;
import dev.troupe.aurora.volume.VolumeMessage.Request;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import dev.troupe.aurora.volume.storage.PageStore.Scan;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A segment's merged pages: it reads, merges and checks them, and mends the damaged ones from other
 * segments. Whatever takes long runs on another thread, one writing job at a time.
 */
final class SegmentPages {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentPages.class);
  private static final int MAX_DAMAGED = 64;
  private static final int MAX_SCANS = 4;
  private static final int MAX_LINKS = 1024;

  /** A read point takes so long from a replica to a segment. */
  private static final int READERS_GRACE_TICKS = 5;

  private final Segment.Parts parts;
  private final Host host;
  private final PageStore store;
  private final long id;
  private final SegmentLog log;
  private final Set<Long> damaged = new TreeSet<>();
  private boolean writing;
  private int scans;
  private long ticksSinceMerge;
  private long ticksSinceScrub;
  private long ticksHeldBack;
  private long scrubFrom;
  private long frozenUntil;
  private long freeze;

  SegmentPages(Segment.Parts parts, SegmentLog log) {
    this.parts = parts;
    this.host = parts.host();
    this.store = parts.store();
    this.id = parts.id();
    this.log = log;
    // So that the segments of a group do not all work at the same moment.
    ticksSinceMerge = host.random.nextLong(host.settings.ticks(host.settings.mergeEvery()));
    ticksSinceScrub = host.random.nextLong(host.settings.ticks(host.settings.scrubEvery()));
  }

  /** Makes the page from its merged image and the records up to the read point (§3.2). */
  PageRead read(long page, long tail) {
    if (tail > log.hot.scl() || tail < log.hot.merged()) {
      return refusal(page, tail, tail > log.hot.scl() ? Outcome.BEHIND : Outcome.MERGED_PAST);
    }
    if (log.hot.hasDropped(tail)) {
      return refusal(page, tail, Outcome.MERGED_PAST);
    }
    List<RedoRecord> records = log.hot.ofPage(page, tail);
    StoredPage base = store.base(id, page, records);
    if (!base.isIntact()) {
      onDamaged(page);
      return refusal(page, tail, Outcome.DAMAGED);
    }
    return base.lsn() > tail
        ? refusal(page, tail, Outcome.MERGED_PAST)
        : new PageRead(id, page, tail, Outcome.FOUND, base.imageWith(records));
  }

  private PageRead refusal(long page, long tail, Outcome why) {
    return new PageRead(id, page, tail, why, new byte[0]);
  }

  boolean isWriting() {
    return writing;
  }

  boolean mayWrite() {
    return !writing && !host.full && !isFrozen();
  }

  private boolean isFrozen() {
    return frozenUntil != 0 && host.now() < frozenUntil;
  }

  void thaw() {
    frozenUntil = 0;
  }

  /** Freezes the pages, so that none passes the state which the manager is about to accept. */
  void inspect(Inspect question) {
    freeze = isFrozen() ? freeze : host.random.nextLong();
    frozenUntil = host.deadline();
    if (writing) {
      return;
    }
    if (question.fromPage() == Scan.END) {
      answer(question, new Scan(List.of(), Scan.END));
    } else {
      scan(question.fromPage(), log.hot.merged(), scan -> answer(question, scan));
    }
  }

  private void answer(Inspect question, Scan scan) {
    HotLog hot = log.hot;
    List<Link> links = new ArrayList<>();
    Iterator<RedoRecord> rest = hot.between(question.after(), hot.scl());
    while (rest.hasNext() && links.size() < MAX_LINKS) {
      RedoRecord record = rest.next();
      links.add(new Link(record.lsn(), record.previous(), record.ends()));
    }
    long newest =
        scan.pages().stream()
            .filter(StoredPage::isIntact)
            .mapToLong(StoredPage::lsn)
            .reduce(hot.merged(), Math::max);
    host.sendToManager(
        new Inspected(
            id,
            question,
            freeze,
            hot.scl(),
            hot.merged(),
            hot.points(),
            links,
            rest.hasNext(),
            newest,
            scan.next()));
  }

  /**
   * Merges when enough has gathered, or has waited long enough. It passes the oldest reader only
   * when the node stays crowded although all below that reader is merged.
   */
  void mergeIfDue(long oldestRead, boolean crowded) {
    ticksHeldBack = crowded && !writing && oldestRead <= log.hot.merged() ? ticksHeldBack + 1 : 0;
    long limit = ticksHeldBack > READERS_GRACE_TICKS ? Long.MAX_VALUE : oldestRead;
    long through = Math.min(log.hot.stable(), limit);
    boolean isTime = ++ticksSinceMerge >= host.settings.ticks(host.settings.mergeEvery());
    boolean isMuch = crowded || log.hot.bytes() >= host.settings.mergeBytes();
    boolean isDue = through > log.hot.merged() ? isTime || isMuch : isTime && log.hasSpentEvents();
    if (isDue && mayWrite()) {
      ticksSinceMerge = 0;
      Map<Long, List<RedoRecord>> byPage = log.hot.byPage(through);
      checkpoint(Math.max(through, log.hot.merged()), () -> store.merge(id, byPage), () -> {});
    }
  }

  /** Runs a job that brings the pages up to an LSN, and records that. */
  void checkpoint(long merged, Supplier<List<Long>> job, Runnable then) {
    Checkpoint checkpoint = log.checkpoint(merged);
    write(
        () -> {
          List<Long> bad = job.get();
          store.save(id, checkpoint);
          return bad;
        },
        () -> {
          log.onSaved(checkpoint);
          then.run();
        });
  }

  /** Stores pages as another segment has them, and finds the damaged ones among them. */
  void copy(List<StoredPage> pages, Runnable then) {
    write(
        () -> {
          pages.forEach(page -> store.write(id, page));
          return damagedAmong(pages);
        },
        then);
  }

  private void write(Supplier<List<Long>> job, Runnable then) {
    writing = true;
    parts.offload(
        job,
        (bad, failure) -> {
          if (failure != null) {
            throw new IllegalStateException("segment " + id + " cannot write its pages", failure);
          }
          writing = false;
          bad.forEach(this::onDamaged);
          then.run();
        });
  }

  /** A scan that fails has no answer, and its asker turns to another segment. */
  void scan(long from, long since, Consumer<Scan> then) {
    if (scans >= MAX_SCANS) {
      return;
    }
    scans++;
    parts.offload(
        () -> store.scan(id, from, since, host.settings.batchBytes()),
        (scan, failure) -> {
          scans--;
          if (failure == null) {
            damagedAmong(scan.pages()).forEach(this::onDamaged);
            then.accept(scan);
          } else {
            LOG.warn("Segment {} cannot read its pages: {}", id, failure.toString());
          }
        });
  }

  /** Checks the next pages (Figure 4, step 8), and asks a peer for those that are damaged. */
  void scrub(Consumer<Request> toPeer) {
    if (++ticksSinceScrub >= host.settings.ticks(host.settings.scrubEvery())) {
      ticksSinceScrub = 0;
      scan(scrubFrom, Long.MAX_VALUE, scan -> scrubFrom = Math.max(0, scan.next()));
    }
    long tail = Math.max(log.hot.merged(), log.hot.durable().tail(parts.group()));
    damaged.forEach(page -> toPeer.accept(new ReadPage(id, page, tail)));
  }

  /** An image from before the checkpoint would lack records that are gone. */
  void mend(PageRead answer) {
    if (answer.outcome() == Outcome.FOUND
        && answer.tail() >= log.hot.merged()
        && !log.hot.epoch().annuls(answer.tail())
        && mayWrite()
        && damaged.remove(answer.page())) {
      copy(List.of(StoredPage.of(answer.page(), answer.tail(), answer.image())), () -> {});
      host.meters.repairedPages.increment();
    }
  }

  private void onDamaged(long page) {
    if (damaged.size() < MAX_DAMAGED && damaged.add(page)) {
      host.meters.damagedPages.increment();
      LOG.warn("Page {} of segment {} is damaged, and is fetched from another segment", page, id);
    }
  }

  private static List<Long> damagedAmong(List<StoredPage> pages) {
    return pages.stream().filter(page -> !page.isIntact()).map(StoredPage::page).toList();
  }
}
