package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.master.metadata.Namespace.Child;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.rights.ModeRules;
import dev.troupe.gfs.rights.UserRights;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Holds a user's request to the {@link ModeRules}, in the step that carries it out, so that no
 * rename comes in between. A rule refuses by {@link GfsException#ofDenial}.
 */
public record AccessRules(Namespace names, ModeRules modes) {

  /** Comes before the decision, whose refusals would tell what a closed folder has. */
  public void admit(MasterRequest request) {
    if (!modes.by().checked()) {
      return;
    }
    if (request instanceof GfsMessage.Stat ask) {
      at(ask.path(), way -> stat(ask, way));
    } else if (request instanceof GfsMessage.Locate ask) {
      locate(names.file(ask.fileId()));
    } else if (request instanceof GfsMessage.ListFolder ask) {
      at(ask.path(), this::list);
    } else if (request instanceof AttributeMessage.Summarize ask && !ask.wantsQuotas()) {
      at(ask.path(), this::list);
    } else if (request instanceof OperatorMessage.Check ask) {
      at(ask.path(), way -> eachFolder(way, ask.after().isEmpty(), this::list));
    } else if (request instanceof ObjectMessage.FindObject ask) {
      at(ask.key().path(), ask.key().isFolder() ? way -> {} : this::read);
    } else if (request instanceof ObjectMessage.ListObjects ask) {
      at(folderOf(ask.query()), this::list);
    } else if (request instanceof AttributeMessage.SetAttributes ask) {
      at(ask.path(), way -> way.found().ifPresent(file -> describe(ask, way)));
    } else if (request instanceof AttributeMessage.SetReplication ask) {
      at(ask.path(), way -> modes.requireWrite(way.all()));
    } else {
      pathsOf(request).forEach(path -> at(path, way -> {}));
    }
  }

  private static List<String> pathsOf(MasterRequest request) {
    if (request instanceof GfsMessage.MakeFolder ask) {
      return List.of(ask.path());
    } else if (request instanceof GfsMessage.Delete ask) {
      return List.of(ask.path());
    } else if (request instanceof GfsMessage.Publish ask) {
      return List.of(ask.path());
    } else if (request instanceof PackMessage.PublishPacked ask) {
      return List.of(ask.path());
    } else if (request instanceof ObjectMessage.PutObject ask) {
      return List.of(ask.key().path());
    } else if (request instanceof ObjectMessage.DeleteObject ask) {
      return List.of(ask.key().path());
    } else if (request instanceof GfsMessage.Rename ask) {
      return List.of(ask.from(), ask.to());
    } else if (request instanceof GfsMessage.Snapshot ask) {
      return List.of(ask.from(), ask.to());
    } else if (request instanceof GfsMessage.Undelete ask) {
      return List.of(ask.path(), ask.to());
    } else if (request instanceof GfsMessage.Merge ask) {
      return List.of(ask.merge().from(), ask.merge().to(), ask.merge().receipt());
    }
    return List.of();
  }

  /** Judges a change by its events, so that one rule serves all requests that lead to it. */
  public void permit(GfsEvent event) {
    if (!modes.by().checked()) {
      return;
    }
    if (event instanceof GfsEvent.FolderMade made) {
      at(
          made.path(),
          way -> {
            if (way.entry() == null) {
              name(way);
            }
          });
    } else if (event instanceof GfsEvent.Published published) {
      at(published.path(), this::replace);
    } else if (event instanceof GfsEvent.MetadataSet set) {
      at(set.path(), way -> modes.requireWrite(way.all()));
    } else if (event instanceof GfsEvent.Deleted deleted) {
      at(deleted.path(), this::remove);
    } else if (event instanceof GfsEvent.Hidden hidden) {
      at(hidden.path(), this::remove);
    } else if (event instanceof GfsEvent.Renamed renamed) {
      at(renamed.from(), way -> name(whole(way)));
      at(renamed.to(), way -> name(way));
    } else if (event instanceof GfsEvent.SnapshotTaken taken) {
      at(taken.from(), way -> eachFolder(read(whole(way)), true, this::list));
      at(taken.to(), way -> name(way));
    } else if (event instanceof GfsEvent.Undeleted back) {
      Way top = Way.toDeleted(names, names.hidden().get(back.id()));
      name(passed(top.down(names, top.path() + back.below())));
      at(back.to(), way -> name(way));
    }
  }

  /** Whether a listing of deletions shows this one. */
  public boolean maySee(HiddenName deleted) {
    return holds(
        () -> {
          Way way = passed(Way.toDeleted(names, deleted));
          modes.requireRead(way.above().get(way.above().size() - 1));
          if (!modes.owns(way.last())) {
            read(way);
          }
        });
  }

  public boolean mayPurge(HiddenName deleted) {
    return maySee(deleted) && holds(() -> remove(Way.toDeleted(names, deleted)));
  }

  /** Tests a folder's id. Those on the way to the listed one need only let the user pass. */
  public LongPredicate foldersShownIn(ListQuery query) {
    if (!modes.by().checked()) {
      return folder -> true;
    }
    List<Long> passed = new ArrayList<>();
    at(
        folderOf(query),
        way -> way.all().forEach(it -> passed.add(Reads.find(names, it.path()).folderId())));
    return folder ->
        passed.contains(folder)
            || modes.allows(names.folder(folder).status(""), ModeRules.READ | ModeRules.ENTER);
  }

  private static String folderOf(ListQuery query) {
    return query.bucket() + "/" + query.prefix().substring(0, query.prefix().lastIndexOf('/') + 1);
  }

  /** The folders of a tree whose names the user may not take away. */
  List<FileStatus> lockedFolders(String path) {
    List<FileStatus> locked = new ArrayList<>();
    eachFolder(
        Way.of(names, path),
        true,
        way -> {
          if (!holds(() -> empty(way))) {
            locked.add(way.last());
          }
        });
    return locked;
  }

  private void stat(GfsMessage.Stat ask, Way way) {
    if (ask.wantsWrite()) {
      modes.requireWrite(way.all());
    } else if (ask.wantsPlaces()) {
      read(way);
    }
  }

  private void locate(FileEntry file) {
    if (AppendRules.hasPath(file)) {
      at(file.path().toString(), this::read);
    } else if (file != null) {
      modes.requireRead(file.status());
    }
  }

  private void describe(AttributeMessage.SetAttributes ask, Way way) {
    if (ask.owner() != null && !ask.owner().equals(modes.by().user())) {
      throw modes.denial("needs an administrator to give away", way.last());
    } else if (ask.owner() != null || ask.group() != null || ask.permission() != null) {
      modes.requireOwner(way.above(), way.last());
    } else {
      modes.requireWrite(way.all());
    }
  }

  private Way read(Way way) {
    way.found().ifPresent(modes::requireRead);
    return way;
  }

  private void list(Way way) {
    if (way.entry() != null && way.entry().isFolder()) {
      read(way);
    }
  }

  private void name(Way way) {
    modes.requireNaming(way.above(), way.found());
  }

  private void replace(Way way) {
    name(way);
    modes.requireWrite(way.all());
  }

  private void remove(Way way) {
    name(way);
    eachFolder(way, true, this::empty);
  }

  /** For taking away all names in a folder. */
  private void empty(Way folder) {
    for (Child child : names.children(folder.entry().folderId(), "")) {
      list(folder);
      name(below(folder, child));
      if (!ModeRules.isSticky(folder.last())) {
        return;
      }
    }
  }

  /** A folder's totals tell when all folders in it are found, which spares most of the files. */
  private void eachFolder(Way way, boolean deep, Consumer<Way> check) {
    if (way.entry() == null || !way.entry().isFolder()) {
      return;
    }
    check.accept(way);
    long left = deep ? names.folder(way.entry().folderId()).below().folders() : 0;
    Iterator<Child> children = names.children(way.entry().folderId(), "").iterator();
    while (left > 0 && children.hasNext()) {
      Child child = children.next();
      if (child.entry().isFolder()) {
        left -= names.totals(child.entry()).folders();
        eachFolder(below(way, child), true, check);
      }
    }
  }

  private Way below(Way folder, Child child) {
    return folder.down(names, NamespacePath.of(folder.path()).asFolder() + "/" + child.name());
  }

  /** A bad path is left to the decision, which refuses it. */
  private void at(String given, Consumer<Way> check) {
    String path = NamespacePathRules.normal(given);
    if (NamespacePathRules.problem(path).isEmpty()) {
      check.accept(passed(Way.of(names, path)));
    }
  }

  /** WebHDFS keeps a snapshot outside its folder, whose way guards it all the same. */
  private Way passed(Way way) {
    modes.requirePassing(way.above());
    originalOf(way.path()).ifPresent(folder -> modes.requirePassing(Way.of(names, folder).all()));
    return way;
  }

  private static Optional<String> originalOf(String path) {
    return path.startsWith(UserRights.SNAPSHOTS_FOLDER + "/")
        ? Optional.of(
            path.substring(UserRights.SNAPSHOTS_FOLDER.length()).split("/\\.snapshot(/|$)", 2)[0])
        : Optional.empty();
  }

  /** The snapshots of several folders would lose their guards under another path. */
  private Way whole(Way way) {
    String path = way.path() + "/";
    if (path.equals("//")
        || (path.startsWith(UserRights.SNAPSHOTS_FOLDER + "/") && !path.contains("/.snapshot/"))) {
      throw modes.denial("needs an administrator to copy or move", way.last());
    }
    return way;
  }

  private boolean holds(Runnable rule) {
    try {
      if (modes.by().checked()) {
        rule.run();
      }
      return true;
    } catch (GfsException denied) {
      return false;
    }
  }
}
