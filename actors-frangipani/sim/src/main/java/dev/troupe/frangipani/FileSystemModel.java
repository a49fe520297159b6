package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.testkit.judge.Model;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A tree of files for one user at a time: the judge's idea of POSIX. A file is known by the tag
 * that its maker gave it. It outlives its names, for those who have it open.
 */
final class FileSystemModel implements Model<FileSystemModel.Tree> {
  static final String OK = "ok";
  static final int DIRECTORY = 0;

  /** A tag from here on makes a FIFO, which no workstation opens. */
  static final int FIFO = 512;

  /** {@code names} has the tag of each path; the top is the empty path. */
  record Tree(SortedMap<String, Integer> names, Map<Integer, File> files) {}

  /** {@code cells} has eight bytes at each offset that was written. */
  record File(long size, SortedMap<Long, Long> cells, int owner, int label) {
    File resized(long to) {
      return new File(to, new TreeMap<>(cells.headMap(to)), owner, label);
    }

    File punched(long offset, int bytes) {
      File next = resized(size);
      next.cells().subMap(offset, offset + bytes).clear();
      return next;
    }

    File with(long offset, long value) {
      File next = resized(Math.max(size, offset + Long.BYTES));
      next.cells().put(offset, value);
      return next;
    }
  }

  sealed interface Input {}

  sealed interface Query extends Input {}

  /** A negative tag makes a symbolic link that leads nowhere. */
  record Make(String path, int tag) implements Input {}

  record Link(String path, String existing) implements Input {}

  record Delete(String path) implements Input {}

  record Rename(String from, String to) implements Input {}

  record Store(int tag, long offset, long value) implements Input {}

  record Append(int tag, long value) implements Input {}

  record Chown(int tag, int owner) implements Input {}

  record Resize(int tag, long size) implements Input {}

  /** Within one block, since a crash may keep an overwrite block by block. */
  record Punch(int tag, long offset, int bytes) implements Input {}

  /** Sets an extended attribute. */
  record Label(int tag, int label) implements Input {}

  record Open(String path) implements Query {}

  record Stat(String path) implements Query {}

  record Names(String path) implements Query {}

  /** With {@code skipsHoles} it asks for the next data first, as {@code cp} does. */
  record Load(int tag, long offset, boolean skipsHoles) implements Query {}

  /** {@code size} counts bytes or entries. */
  record Status(int tag, long links, long size, int owner, int label) {}

  @Override
  public Tree initial() {
    return new Tree(new TreeMap<>(Map.of("", DIRECTORY)), Map.of());
  }

  @Override
  public boolean isQuery(Object input) {
    return input instanceof Query;
  }

  @Override
  public Model.Step<Tree> apply(Tree tree, Object input) {
    try {
      if (input instanceof Query query) {
        return new Model.Step<>(tree, answer(tree, query));
      }
      Tree next = new Tree(new TreeMap<>(tree.names()), new TreeMap<>(tree.files()));
      change(next, input);
      return new Model.Step<>(next, OK);
    } catch (FrangipaniException refusal) {
      return new Model.Step<>(tree, refusal.reason());
    }
  }

  private static Object answer(Tree tree, Query query) {
    if (query instanceof Open open) {
      refuseIf(followed(tree, open.path()) == DIRECTORY, Reason.IS_DIRECTORY);
      refuseIf(existing(tree, open.path()) >= FIFO, Reason.INVALID);
      return existing(tree, open.path());
    } else if (query instanceof Stat stat) {
      int tag = existing(tree, stat.path());
      return tag == DIRECTORY
          ? new Status(tag, 1, children(tree, stat.path()).size(), 0, 0)
          : new Status(
              tag,
              Collections.frequency(tree.names().values(), tag),
              tag < 0 ? -tag : file(tree, tag).size(),
              file(tree, tag).owner(),
              file(tree, tag).label());
    } else if (query instanceof Names names) {
      refuseIf(followed(tree, names.path()) != DIRECTORY, Reason.NOT_DIRECTORY);
      return children(tree, names.path());
    }
    Load load = (Load) query;
    File file = file(tree, load.tag());
    return load.offset() < file.size()
        ? Optional.of(file.cells().getOrDefault(load.offset(), 0L))
        : Optional.empty();
  }

  private static void change(Tree tree, Object input) {
    if (input instanceof Make make) {
      name(tree, make.path(), make.tag());
    } else if (input instanceof Link link) {
      refuseIf(existing(tree, link.existing()) == DIRECTORY, Reason.IS_DIRECTORY);
      name(tree, link.path(), existing(tree, link.existing()));
    } else if (input instanceof Delete delete) {
      delete(tree, delete.path());
    } else if (input instanceof Rename rename) {
      rename(tree, rename.from(), rename.to());
    } else if (input instanceof Store store) {
      edit(tree, store.tag(), file -> file.with(store.offset(), store.value()));
    } else if (input instanceof Append append) {
      edit(tree, append.tag(), file -> file.with(file.size(), append.value()));
    } else if (input instanceof Resize resize) {
      edit(tree, resize.tag(), file -> file.resized(resize.size()));
    } else if (input instanceof Chown chown) {
      edit(
          tree,
          chown.tag(),
          file -> new File(file.size(), file.cells(), chown.owner(), file.label()));
    } else if (input instanceof Punch punch) {
      edit(tree, punch.tag(), file -> file.punched(punch.offset(), punch.bytes()));
    } else if (input instanceof Label label) {
      edit(
          tree,
          label.tag(),
          file -> new File(file.size(), file.cells(), file.owner(), label.label()));
    }
  }

  private static void name(Tree tree, String path, int tag) {
    refuseIf(find(tree, path) != null, Reason.EXISTS);
    tree.names().put(path, tag);
  }

  private static void delete(Tree tree, String path) {
    refuseIf(
        existing(tree, path) == DIRECTORY && !children(tree, path).isEmpty(), Reason.NOT_EMPTY);
    tree.names().remove(path);
  }

  private static void rename(Tree tree, String from, String to) {
    int moved = existing(tree, from);
    Integer target = find(tree, to);
    if (from.equals(to) || (moved != DIRECTORY && Objects.equals(target, moved))) {
      return;
    }
    refuseIf(to.startsWith(from + "/"), Reason.INVALID);
    if (target != null) {
      refuseIf(moved == DIRECTORY && target != DIRECTORY, Reason.NOT_DIRECTORY);
      refuseIf(moved != DIRECTORY && target == DIRECTORY, Reason.IS_DIRECTORY);
      delete(tree, to);
    }
    for (String path : List.copyOf(tree.names().keySet())) {
      if ((path + "/").startsWith(from + "/")) {
        tree.names().put(to + path.substring(from.length()), tree.names().remove(path));
      }
    }
  }

  private static void edit(Tree tree, int tag, UnaryOperator<File> change) {
    tree.files().put(tag, change.apply(file(tree, tag)));
  }

  private static File file(Tree tree, int tag) {
    return tree.files().getOrDefault(tag, new File(0, new TreeMap<>(), 0, 0));
  }

  private static int followed(Tree tree, String path) {
    int tag = existing(tree, path);
    refuseIf(tag < 0, Reason.NOT_FOUND);
    return tag;
  }

  private static List<String> children(Tree tree, String path) {
    return tree.names().keySet().stream()
        .filter(other -> other.startsWith(path) && other.lastIndexOf('/') == path.length())
        .map(other -> other.substring(path.length() + 1))
        .toList();
  }

  private static Integer find(Tree tree, String path) {
    refuseIf(
        !path.isEmpty() && followed(tree, path.substring(0, path.lastIndexOf('/'))) != DIRECTORY,
        Reason.NOT_DIRECTORY);
    return tree.names().get(path);
  }

  private static int existing(Tree tree, String path) {
    Integer tag = find(tree, path);
    refuseIf(tag == null, Reason.NOT_FOUND);
    return tag;
  }

  private static void refuseIf(boolean wrong, Reason reason) {
    if (wrong) {
      throw reason.at("model");
    }
  }
}
