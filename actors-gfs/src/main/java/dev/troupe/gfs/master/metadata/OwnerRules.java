package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.protocol.AttributeMessage.SetAttributes;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.GfsEvent.AttributesSet;
import dev.troupe.gfs.rights.ModeRules;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the owners and modes to a decision, so that no file is open for a moment: those of a new
 * file, of one that replaces another, of a user's copy, and of one that is deleted.
 */
public final class OwnerRules {
  /** New folders above a new name that get an owner; each costs its whole path in the log. */
  private static final int MAX_OWNED_ABOVE = 16;

  private final AccessRules access;
  private final Namespace names;
  private final Requester by;
  private final long millis;
  private final List<GfsEvent> events = new ArrayList<>();
  private GfsMessage.Answer answer;

  private OwnerRules(AccessRules access, GfsMessage.Answer answer, long millis) {
    this.access = access;
    this.names = access.names();
    this.by = access.modes().by();
    this.answer = answer;
    this.millis = millis;
  }

  public static Decision complete(
      AccessRules access, GfsMessage.MasterRequest request, Decision decision, long millis) {
    if (decision.events().isEmpty()) {
      return decision;
    }
    OwnerRules rules = new OwnerRules(access, decision.answer(), millis);
    decision.events().forEach(event -> rules.add(request, event));
    return new Decision(rules.events, rules.answer);
  }

  private void add(GfsMessage.MasterRequest request, GfsEvent event) {
    if (event instanceof GfsEvent.Hidden hidden) {
      Way way = Way.of(names, hidden.path());
      way.found()
          .flatMap(file -> ModeRules.enclosed(way.above(), file))
          .ifPresent(closed -> set(hidden.path(), closed, way.last().modifiedMillis()));
    }
    events.add(event);
    if (event instanceof GfsEvent.Published published) {
      made(published.path());
    } else if (event instanceof GfsEvent.FolderMade folder
        && !(request instanceof GfsMessage.Merge)
        && names.entry(NamespacePath.of(folder.path())) == null) {
      made(folder.path());
    } else if (event instanceof GfsEvent.SnapshotTaken taken && by.checked()) {
      copied(taken);
    } else if (event instanceof AttributesSet set
        && request instanceof SetAttributes ask
        && ask.permission() != null
        && by.checked()) {
      set(set.path(), owned(set.attributes()), set.modifiedMillis());
    }
  }

  /** A file that takes another's place keeps its mode, unless it brings one. */
  private void made(String path) {
    Namespace.Entry old = names.entry(NamespacePath.of(path));
    FileAttributes had =
        old == null ? FileAttributes.NONE : names.status(NamespacePath.of(path), old).attributes();
    FileAttributes now =
        by.permission() < 0 && had.permission() >= 0
            ? had
            : new FileAttributes(by.user(), "", by.permission(), 0);
    if (now.equals(FileAttributes.NONE)) {
      return;
    }
    set(path, now, millis);
    if (answer instanceof GfsMessage.Status status) {
      answer = new GfsMessage.Status(status.id(), status.file().withAttributes(now));
    }
    int end = path.indexOf('/', Way.of(names, path).last().path().length() + 1);
    for (int i = 0; end > 0 && i < MAX_OWNED_ABOVE && !by.user().isEmpty(); i++) {
      set(path.substring(0, end), owned(FileAttributes.NONE), millis);
      end = path.indexOf('/', end + 1);
    }
  }

  /** She must be able to delete her copy. She has been found to read all these. */
  private void copied(GfsEvent.SnapshotTaken taken) {
    Way source = Way.of(names, taken.from());
    for (FileStatus file :
        source.entry().isFolder() ? access.lockedFolders(taken.from()) : List.of(source.last())) {
      String copy = taken.to() + file.path().substring(taken.from().length());
      set(copy, owned(file.attributes()), file.modifiedMillis());
    }
  }

  private FileAttributes owned(FileAttributes had) {
    return new FileAttributes(by.user(), had.group(), had.permission(), had.accessedMillis());
  }

  private void set(String path, FileAttributes attributes, long modifiedMillis) {
    events.add(new AttributesSet(path, attributes, modifiedMillis));
  }
}
