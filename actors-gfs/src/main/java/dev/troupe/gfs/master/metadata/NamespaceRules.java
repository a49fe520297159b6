package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.Optional;

/** Decides on requests that make folders, or rename or remove a path (§4.1). */
public final class NamespaceRules {

  private NamespaceRules() {}

  public static Decision makeFolder(Namespace names, MakeFolder ask) {
    String text = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(text);
    if (problem.isPresent()) {
      return bad(ask.id(), problem.get());
    }
    NamespacePath path = NamespacePath.of(text);
    Namespace.Entry there = names.entry(path);
    if (there != null) {
      return there.isFolder()
          ? Decision.done(ask.id())
          : Decision.refused(ask.id(), Refusal.ALREADY_EXISTS, path + " is a file");
    }
    Optional<NamespacePath> file = fileAbove(names, path);
    return file.isPresent()
        ? notAFolder(ask.id(), file.get())
        : Decision.done(ask.id(), new GfsEvent.FolderMade(text));
  }

  /** Deletes for good, in one step; {@link DeletionRules#delete} may hide instead. */
  public static Decision delete(Namespace names, Delete ask) {
    String text = NamespacePathRules.normal(ask.path());
    Optional<String> problem = NamespacePathRules.problem(text);
    if (problem.isPresent()) {
      return bad(ask.id(), problem.get());
    }
    NamespacePath path = NamespacePath.of(text);
    Namespace.Entry there = names.entry(path);
    if (there == null) {
      return notFound(ask.id(), path);
    }
    if (path.isRoot()) {
      return bad(ask.id(), "the root folder cannot be deleted");
    }
    if (there.isFolder()
        && !ask.recursive()
        && names.children(there.folderId(), "").iterator().hasNext()) {
      return Decision.refused(ask.id(), Refusal.NOT_EMPTY, path + " is not empty");
    }
    return Decision.done(ask.id(), new GfsEvent.Deleted(text));
  }

  public static Decision rename(Namespace names, Rename ask) {
    String fromText = NamespacePathRules.normal(ask.from());
    String toText = NamespacePathRules.normal(ask.to());
    Optional<String> problem =
        NamespacePathRules.problem(fromText).or(() -> NamespacePathRules.problem(toText));
    if (problem.isPresent()) {
      return bad(ask.id(), problem.get());
    }
    NamespacePath from = NamespacePath.of(fromText);
    NamespacePath to = NamespacePath.of(toText);
    Namespace.Entry moving = names.entry(from);
    if (moving == null) {
      return notFound(ask.id(), from);
    }
    if (from.isRoot() || to.isBelow(from)) {
      return bad(ask.id(), from + " cannot be moved into itself");
    }
    if (from.equals(to)) {
      return Decision.done(ask.id());
    }
    Namespace.Entry folder = names.entry(to.parent());
    if (folder == null || !folder.isFolder()) {
      return fileAbove(names, to)
          .map(file -> notAFolder(ask.id(), file))
          .orElseGet(() -> notFound(ask.id(), to.parent()));
    }
    Namespace.Entry replaced = to.isRoot() ? folder : names.child(folder.folderId(), to.name());
    if (replaced != null && (replaced.isFolder() || moving.isFolder() || !ask.overwrite())) {
      return Decision.refused(ask.id(), Refusal.ALREADY_EXISTS, to + " is there already");
    }
    return names.isTooLongAt(moving, toText)
        ? tooLong(ask.id())
        : Decision.done(ask.id(), new GfsEvent.Renamed(fromText, toText));
  }

  /** A file where a folder would have to be. */
  static Optional<NamespacePath> fileAbove(Namespace names, NamespacePath path) {
    for (NamespacePath at = path.parent(); !at.isRoot(); at = at.parent()) {
      Namespace.Entry entry = names.entry(at);
      if (entry != null) {
        return entry.isFolder() ? Optional.empty() : Optional.of(at);
      }
    }
    return Optional.empty();
  }

  static Decision notFound(long id, NamespacePath path) {
    return Decision.refused(id, Refusal.NOT_FOUND, "there is no " + path);
  }

  static Decision tooLong(long id) {
    return bad(id, "paths in the folder would have more than the bytes that are allowed");
  }

  static Decision notAFolder(long id, NamespacePath file) {
    return Decision.refused(id, Refusal.NOT_A_FOLDER, file + " is a file");
  }

  public static Decision bad(long id, String text) {
    return Decision.refused(id, Refusal.BAD_REQUEST, text);
  }
}
