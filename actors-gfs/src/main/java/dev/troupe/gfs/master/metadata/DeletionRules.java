package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.DeletedFile;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.DeletedListing;
import dev.troupe.gfs.GfsMessage.ListDeleted;
import dev.troupe.gfs.GfsMessage.Purge;
import dev.troupe.gfs.GfsMessage.Purged;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Undelete;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.master.metadata.Namespace.Child;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides on requests that delete, restore or purge. A deleted file gets a hidden name (§4.4). */
public final class DeletionRules {

  /** Hidden names in one answer or event; with their paths they stay below 1 MiB. */
  static final int MAX_AT_ONCE = 200;

  /** A larger tree is taken apart bit by bit, so that no client waits for it. */
  private static final int SMALL_TREE = 100;

  private DeletionRules() {}

  public static Decision delete(GfsSettings settings, Metadata state, Delete ask) {
    Decision plain = NamespaceRules.delete(state.names(), ask);
    if (plain.events().isEmpty()) {
      return plain;
    }
    GfsEvent.Hidden hidden =
        new GfsEvent.Hidden(state.nextFileId(), NamespacePathRules.normal(ask.path()));
    if (!ask.forGood() && !settings.names().keepDeleted().isZero()) {
      return Decision.done(ask.id(), hidden);
    }
    FolderRow.Totals tree =
        state.names().totals(state.names().entry(NamespacePath.of(hidden.path())));
    return tree.files() + tree.folders() <= SMALL_TREE
        ? plain
        : Decision.done(ask.id(), hidden, new GfsEvent.Expired(List.of(hidden.id()), false));
  }

  public static Decision undelete(Namespace names, Undelete ask) {
    String path = NamespacePathRules.normal(ask.path());
    String toText = NamespacePathRules.normal(ask.to());
    Optional<String> problem =
        NamespacePathRules.problem(path).or(() -> NamespacePathRules.problem(toText));
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    HiddenName name =
        ask.deletion() == 0 ? newest(names, path) : names.hidden().get(ask.deletion());
    Entry entry = name == null ? null : within(names, name, path);
    if (entry == null) {
      return Decision.refused(ask.id(), Refusal.NOT_FOUND, "no deleted " + path + " is kept");
    }
    NamespacePath to = NamespacePath.of(toText);
    if (names.entry(to) != null) {
      return Decision.refused(ask.id(), Refusal.ALREADY_EXISTS, to + " is there already");
    }
    Optional<NamespacePath> file = NamespaceRules.fileAbove(names, to);
    if (file.isPresent()) {
      return NamespaceRules.notAFolder(ask.id(), file.get());
    }
    return names.isTooLongAt(entry, toText)
        ? NamespaceRules.tooLong(ask.id())
        : Decision.done(
            ask.id(),
            new GfsEvent.Undeleted(name.id(), path.substring(name.path().length()), toText));
  }

  /** The last deletion that took this path, by itself or with a folder above it; null if none. */
  private static HiddenName newest(Namespace names, String path) {
    long newest = 0;
    for (NamespacePath at = NamespacePath.of(path); !at.isRoot(); at = at.parent()) {
      String below = path.substring(at.toString().length());
      for (Iterator<Child> all = named(names, at.toString() + HiddenName.END_OF_PATH, "");
          all.hasNext(); ) {
        Child deleted = all.next();
        if (names.entry(deleted.entry(), below) != null) {
          newest = Math.max(newest, HiddenName.idOf(deleted.name()));
        }
      }
    }
    return names.hidden().get(newest);
  }

  /** What had this path in a hidden file or folder; null if nothing did. */
  private static Entry within(Namespace names, HiddenName name, String path) {
    return (path + "/").startsWith(name.path() + "/")
        ? names.entry(
            names.child(FolderRow.HIDDEN, name.name()), path.substring(name.path().length()))
        : null;
  }

  public static Decision purge(Namespace names, Purge ask, Predicate<HiddenName> allowed) {
    String path = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(path);
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    Iterator<Child> all = deletedAt(names, path, "", allowed);
    List<Long> ids = new ArrayList<>();
    while (all.hasNext() && ids.size() < MAX_AT_ONCE) {
      ids.add(HiddenName.idOf(all.next().name()));
    }
    return new Decision(
        ids.isEmpty() ? List.of() : List.of(new GfsEvent.Expired(ids, true)),
        new Purged(ask.id(), ids.size(), all.hasNext()));
  }

  public static GfsMessage.Answer list(
      GfsSettings settings, Namespace names, ListDeleted ask, Predicate<HiddenName> shown) {
    String path = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(path);
    if (problem.isPresent()) {
      return new Refused(ask.id(), Refusal.BAD_REQUEST, problem.get());
    }
    Iterator<Child> all =
        deletedAt(names, path, HiddenName.name(ask.afterPath(), ask.afterId() + 1), shown);
    List<DeletedFile> page = new ArrayList<>();
    while (all.hasNext() && page.size() < MAX_AT_ONCE) {
      Child child = all.next();
      HiddenName name = names.hidden().get(HiddenName.idOf(child.name()));
      FileStatus file = names.status(NamespacePath.of(name.path()), child.entry());
      long until = name.millis() + settings.names().keepDeleted().toMillis();
      page.add(
          new DeletedFile(
              name.id(), file, names.totals(child.entry()).summary(), name.millis(), until));
    }
    return new DeletedListing(ask.id(), page, all.hasNext());
  }

  /** The deletions of a path and of those below it, from a hidden name on. */
  private static Iterator<Child> deletedAt(
      Namespace names, String path, String from, Predicate<HiddenName> wanted) {
    String folder = NamespacePath.of(path).asFolder();
    Iterator<Child> all =
        LazyIterators.flatMap(
            List.of(folder + HiddenName.END_OF_PATH, folder + "/").iterator(),
            prefix -> named(names, prefix, from));
    return LazyIterators.flatMap(
        all,
        child ->
            wanted.test(names.hidden().get(HiddenName.idOf(child.name())))
                ? List.of(child).iterator()
                : Collections.emptyIterator());
  }

  private static Iterator<Child> named(Namespace names, String prefix, String from) {
    String first = from.compareTo(prefix) > 0 ? from : prefix;
    return LazyIterators.takeWhile(
        names.children(FolderRow.HIDDEN, first).iterator(),
        child -> child.name().startsWith(prefix));
  }
}
