package dev.troupe.gfs.master.quotas;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.master.metadata.QuotaEvents;
import dev.troupe.gfs.master.metadata.QuotaRow;
import dev.troupe.gfs.master.metadata.QuotaTable;
import dev.troupe.gfs.master.metadata.Reads;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.AttributeMessage.QuotaListing;
import dev.troupe.gfs.protocol.AttributeMessage.SetQuota;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what a quota allows. One rule serves all requests: their events are tried out, and they
 * are refused if a use then has grown and is above its limit. So whatever frees space or stays
 * within a folder is allowed, even above the limit.
 */
public final class QuotaRules {

  /** Quotas in one answer; with their paths they stay below 1 MiB. */
  private static final int PAGE = 200;

  /** Deletions that one request makes final, so that other clients hardly wait. */
  private static final int MAX_EXPIRED = 10_000;

  /** The master does not know how full the last chunk of a file of records is. */
  private final long lastChunkBytes;

  public QuotaRules(GfsSettings settings) {
    this.lastChunkBytes = settings.chunkSize() * settings.replication();
  }

  public Decision set(Namespace names, SetQuota ask) {
    String path = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(path).or(() -> problem(path, ask));
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    QuotaRow old = names.quotas().quota(path);
    Namespace.Entry there = Reads.find(names, path);
    if (!old.hasLimit() && there == null) { // A misspelt path would limit nothing.
      return Decision.answer(Reads.cannotFind(names, ask.id(), path).orElseThrow());
    } else if (!old.hasLimit() && !there.isFolder()) {
      return Decision.refused(ask.id(), Refusal.NOT_A_FOLDER, path + " is a file");
    }
    long bytes = ask.bytes() == Quota.UNCHANGED ? old.bytes() : ask.bytes();
    long files = ask.files() == Quota.UNCHANGED ? old.files() : ask.files();
    Quota now =
        shown(names.quotas(), new QuotaRow(path, bytes, files, old.staged(), old.deleted()));
    return new Decision(
        List.of(new GfsEvent.QuotaSet(path, bytes, files)),
        new QuotaListing(ask.id(), List.of(now), false));
  }

  private static Optional<String> problem(String path, SetQuota ask) {
    if (path.equals("/")) { // It holds the snapshots of backups and the files of running jobs.
      return Optional.of("the root takes no quota; the disks and the master's heap limit it");
    } else if (ask.bytes() < Quota.NONE) {
      return Optional.of("a quota of bytes is 0 or more");
    }
    return ask.files() < 1 && ask.files() != Quota.NONE
        ? Optional.of("a quota of files is 1 or more, because the folder itself counts")
        : Optional.empty();
  }

  /** A charge is only ever added, so that nobody can take one off. */
  public static Decision makeStagingFolder(Namespace names, MakeFolder ask) {
    Decision made = NamespaceRules.makeFolder(names, ask);
    String folder = NamespacePathRules.normal(ask.path());
    String target = NamespacePathRules.normal(ask.chargedTo());
    if (made.answer() instanceof Refused || NamespacePathRules.problem(target).isPresent()) {
      return made;
    } else if (!folder.startsWith("/.")) {
      return NamespaceRules.bad(ask.id(), "only Troupe's own folders count for another path");
    }
    Set<String> quotas = names.quotas().holdingFor(target);
    quotas.removeAll(names.quotas().holdingFor(folder));
    if (quotas.isEmpty()) {
      return made;
    }
    quotas.addAll(names.quotas().staged(folder).quotas());
    List<GfsEvent> events = new ArrayList<>(made.events());
    events.add(new GfsEvent.FolderCharged(folder, List.copyOf(quotas)));
    return new Decision(events, made.answer());
  }

  public GfsMessage.Answer list(Namespace names, AttributeMessage.Summarize ask) {
    String path = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(path);
    if (problem.isPresent()) {
      return new Refused(ask.id(), Refusal.BAD_REQUEST, problem.get());
    }
    QuotaTable table = names.quotas();
    boolean below = ask.belowAfter() != null;
    Iterator<String> paths =
        below ? table.below(path, ask.belowAfter()) : table.holdingFor(path).iterator();
    List<Quota> page = new ArrayList<>();
    while (paths.hasNext() && !(below && page.size() == PAGE)) {
      QuotaRow quota = table.quota(paths.next());
      if (quota.hasLimit()) {
        page.add(shown(table, quota));
      }
    }
    return new QuotaListing(ask.id(), page, paths.hasNext());
  }

  private Quota shown(QuotaTable table, QuotaRow quota) {
    Totals used = table.used(quota);
    Totals deleted = quota.deleted();
    return new Quota(
        quota.path(),
        quota.bytes(),
        quota.files(),
        bytes(used),
        files(used),
        bytes(deleted),
        files(deleted));
  }

  /** Why these events cannot happen; empty if they can. */
  public Optional<Refused> refusal(Metadata state, long id, List<GfsEvent> events, long millis) {
    QuotaTable before = state.names().quotas();
    if (before.isEmpty()) {
      return Optional.empty();
    }
    Set<String> quotas = new TreeSet<>();
    for (GfsEvent event : events) {
      for (String path : QuotaEvents.grown(state, event).stream().toList()) {
        quotas.addAll(before.holdingFor(path));
        before.below(path, "").forEachRemaining(quotas::add);
      }
      if (event instanceof GfsEvent.FolderCharged charged) {
        quotas.addAll(charged.quotas());
      }
    }
    if (quotas.isEmpty()) {
      return Optional.empty();
    }
    QuotaTable after = state.after(new GfsEvent.Batch(millis, events)).names().quotas();
    for (String path : quotas) {
      Totals more = after.used(after.quota(path)).plus(before.used(before.quota(path)), -1);
      Optional<Refused> refused = refusalOfMore(before, id, List.of(path), more);
      if (refused.isPresent()) {
        return refused;
      }
    }
    return Optional.empty();
  }

  /** Why these quotas cannot take so much more; empty if they can. */
  public Optional<Refused> refusalOfMore(
      QuotaTable table, long id, Collection<String> quotas, Totals more) {
    return quotas.stream()
        .flatMap(path -> excess(table, table.quota(path), 0, more).stream())
        .findFirst()
        .map(text -> new Refused(id, Refusal.NO_ROOM, text));
  }

  /**
   * The text of a refusal; empty if the quota can take so much more.
   *
   * @param underWay the bytes that other writers have in drafts for the folder
   */
  Optional<String> excess(QuotaTable table, QuotaRow quota, long underWay, Totals more) {
    Totals used = table.used(quota);
    if (files(more) > 0 && isAbove(files(used) + files(more), quota.files())) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "%s%s is %,d files and folders, of which %,d are in use, and this needs %,d more",
              RefusalTexts.FILE_QUOTA,
              quota.path(),
              quota.files(),
              files(used),
              files(more)));
    } else if (bytes(more) > 0 && isAbove(bytes(used) + underWay + bytes(more), quota.bytes())) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "%s%s is %,d bytes, of which %,d are in use, and this needs at least %,d more"
                  + " (each replica counts%s)",
              RefusalTexts.BYTE_QUOTA,
              quota.path(),
              quota.bytes(),
              bytes(used) + underWay,
              bytes(more),
              used.records() + more.records() > 0 ? ", and files of records in whole chunks" : ""));
    }
    return Optional.empty();
  }

  /**
   * The oldest deletions of a quota, until the others are within its limits. The newest stays
   * whatever its size, so the last mistake can always be undone.
   */
  List<Long> excessDeletions(QuotaTable table, QuotaRow quota) {
    List<Long> ids = new ArrayList<>();
    Totals left = quota.deleted();
    Iterator<Long> oldestFirst = table.deletions(quota.path());
    while ((isAbove(bytes(left), quota.bytes()) || isAbove(files(left), quota.files()))
        && ids.size() < MAX_EXPIRED) {
      long id = oldestFirst.next();
      if (!oldestFirst.hasNext()) {
        break;
      }
      ids.add(id);
      left = left.plus(table.deleted(id).totals(), -1);
    }
    return ids;
  }

  private static boolean isAbove(long use, long limit) {
    return limit != Quota.NONE && use > limit;
  }

  long bytes(Totals tree) {
    return tree.space() + tree.records() * lastChunkBytes;
  }

  private static long files(Totals tree) {
    return tree.files() + tree.folders();
  }
}
