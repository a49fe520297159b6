package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.master.metadata.Namespace.Child;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides on a {@link FolderMerge}. It is logged as ordinary deletions and renames, which are
 * durable together.
 */
public final class MergeRules {

  /** Every other client waits meanwhile, and all events go into one write of the log. */
  private static final int MAX_EVENTS = 20_000;

  private static final int MAX_PATH_BYTES = 6 << 20;

  private final GfsSettings settings;
  private final GfsMessage.Merge ask;
  private final Namespace before;
  private final long millis;
  private final List<GfsEvent> events = new ArrayList<>();
  private final Set<String> changed = new TreeSet<>();
  private Metadata state;
  private long pathBytes;

  /** Null as long as all steps are possible. */
  private Decision refusal;

  private MergeRules(GfsSettings settings, Metadata state, GfsMessage.Merge ask, long millis) {
    this.settings = settings;
    this.state = state;
    this.before = state.names();
    this.ask = ask;
    this.millis = millis;
  }

  public static Decision merge(
      GfsSettings settings, Metadata state, GfsMessage.Merge ask, long millis) {
    FolderMerge merge = ask.merge();
    Optional<String> problem = problem(merge);
    if (problem.isPresent()) {
      return NamespaceRules.bad(ask.id(), problem.get());
    }
    Namespace names = state.names();
    if (names.entry(NamespacePath.of(merge.receipt())) != null) {
      return Decision.done(ask.id());
    } else if (names.entry(NamespacePath.of(merge.from())) == null) {
      return NamespaceRules.notFound(ask.id(), NamespacePath.of(merge.from()));
    }
    FolderVersion now = version(names, NamespacePath.of(merge.to()));
    return merge.expected().orElse(now).equals(now)
        ? new MergeRules(settings, state, ask, millis).decide(merge)
        : Decision.refused(ask.id(), Refusal.NOT_EMPTY, merge.to() + " has changed");
  }

  private static Optional<String> problem(FolderMerge merge) {
    List<String> paths = new ArrayList<>(List.of(merge.from(), merge.to(), merge.receipt()));
    paths.addAll(merge.replaced());
    merge.kept().forEach(name -> paths.add(merge.to() + "/" + name));
    Optional<String> problem =
        paths.stream().flatMap(path -> NamespacePathRules.problem(path).stream()).findFirst();
    if (problem.isPresent()) {
      return problem;
    } else if (isWithin(merge.from(), merge.to()) || isWithin(merge.to(), merge.from())) {
      return Optional.of(merge.from() + " and " + merge.to() + " lie within each other");
    }
    return merge.replaced().stream()
        .filter(path -> !isWithin(path, merge.to()))
        .map(path -> path + " is not in " + merge.to())
        .findFirst();
  }

  private static boolean isWithin(String path, String folder) {
    return path.equals(folder) || NamespacePath.of(path).isBelow(NamespacePath.of(folder));
  }

  private static FolderVersion version(Namespace names, NamespacePath path) {
    Entry entry = names.entry(path);
    if (entry == null) {
      return FolderVersion.ABSENT;
    }
    FolderRow.Totals totals = names.totals(entry);
    return new FolderVersion(
        names.status(path, entry).modifiedMillis(), totals.files(), totals.length());
  }

  private Decision decide(FolderMerge merge) {
    for (String name : merge.kept()) {
      if (entry(merge.to() + "/" + name) != null) {
        makeFolder(NamespacePath.of(merge.from() + "/" + name).parent().toString());
        move(merge.to() + "/" + name, merge.from() + "/" + name);
      }
    }
    merge.replaced().stream().filter(path -> entry(path) != null).forEach(this::delete);
    makeFolder(NamespacePath.of(merge.to()).parent().toString());
    move(merge.from(), merge.to());
    makeFolder(merge.receipt());
    if (merge.expected().isPresent() && refusal == null) {
      changed.stream()
          .filter(path -> isWithin(path, merge.to()))
          .flatMap(MergeRules::withAllAbove)
          .distinct()
          .forEach(this::raiseTime);
    }
    return refusal == null ? Decision.done(ask.id(), events.toArray(GfsEvent[]::new)) : refusal;
  }

  private void move(String from, String to) {
    if (refusal != null) {
      return;
    }
    changed.add(to);
    Entry moving = entry(from);
    Entry there = entry(to);
    if (there == null || !there.isFolder() || !moving.isFolder()) {
      pathBytes += NamespacePathRules.utf8Length(from + to);
      carryOut(
          NamespaceRules.rename(
              state.names(), new GfsMessage.Rename(ask.replyTo(), ask.id(), from, to, false)));
      return;
    }
    for (Child child : state.names().children(moving.folderId(), "")) {
      move(from + "/" + child.name(), to + "/" + child.name());
    }
  }

  private void delete(String path) {
    changed.add(path);
    pathBytes += NamespacePathRules.utf8Length(path);
    carryOut(
        DeletionRules.delete(
            settings, state, new GfsMessage.Delete(ask.replyTo(), ask.id(), path, true)));
  }

  private void makeFolder(String path) {
    carryOut(
        NamespaceRules.makeFolder(
            state.names(), new GfsMessage.MakeFolder(ask.replyTo(), ask.id(), path)));
  }

  private static Stream<String> withAllAbove(String path) {
    return Stream.concat(
        Stream.iterate(NamespacePath.of(path), at -> !at.isRoot(), NamespacePath::parent)
            .map(NamespacePath::toString),
        Stream.of("/"));
  }

  /** A folder that has taken another's place also gets its owner and permission. */
  private void raiseTime(String path) {
    Entry old = before.entry(NamespacePath.of(path));
    if (old != null && old.isFolder() && entry(path) != null) {
      FileStatus was = before.status(NamespacePath.of(path), old);
      long later = Math.max(millis, was.modifiedMillis() + 1);
      carryOut(Decision.done(ask.id(), new GfsEvent.AttributesSet(path, was.attributes(), later)));
    }
  }

  private void carryOut(Decision step) {
    if (refusal != null) {
      return;
    } else if (step.answer() instanceof GfsMessage.Refused) {
      refusal = step;
    } else if (events.size() >= MAX_EVENTS || pathBytes > MAX_PATH_BYTES) {
      refusal =
          NamespaceRules.bad(
              ask.id(),
              "one step changes at most 20,000 names, with 6 MB of paths; write fewer folders or files in one run");
    }
    for (GfsEvent event : step.events()) {
      events.add(event);
      state = state.after(event, millis);
    }
  }

  private Entry entry(String path) {
    return state.names().entry(NamespacePath.of(path));
  }
}
