package dev.troupe.frangipani;

import dev.troupe.frangipani.SimKernel.Name;
import dev.troupe.frangipani.vfs.Vfs;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.pekko.util.ByteString;

/**
 * The judge's tree of nodes. It tells with which error POSIX refuses a change; null if with none.
 */
final class NodeModel {
  final Map<Name, Long> names = new LinkedHashMap<>();
  final Map<Long, Integer> modes = new LinkedHashMap<>();
  final Map<Long, ByteString> labels = new HashMap<>();
  final Set<Long> directories = new HashSet<>();

  void add(Name place, long node, boolean directory, int mode) {
    names.put(place, node);
    modes.put(node, mode);
    if (directory) {
      directories.add(node);
    }
  }

  int links(long node) {
    return Collections.frequency(names.values(), node);
  }

  List<String> list(long node) {
    return names.keySet().stream()
        .filter(place -> place.parent() == node)
        .map(Name::name)
        .sorted()
        .toList();
  }

  boolean matches(Vfs.Entry entry) {
    FileStatus status = entry.status();
    if (status.kind().isSpecial() && status.links() == 0) {
      return links(entry.node()) == 0; // its other attributes are those that the kernel had last
    }
    return Objects.equals(modes.get(entry.node()), status.mode())
        && status.links() == links(entry.node())
        && status.size() == list(entry.node()).size();
  }

  /** Of setting the node's extended attribute, which may have to be new. */
  Errno ofLabel(long node, boolean mustBeNew) {
    return mustBeNew && labels.containsKey(node) ? Errno.EEXIST : null;
  }

  Errno ofReadingLabel(long node) {
    return labels.containsKey(node) ? null : Errno.ENODATA;
  }

  Errno ofLookup(Name place) {
    return names.containsKey(place) ? null : Errno.ENOENT;
  }

  Errno ofMake(Name place) {
    if (links(place.parent()) == 0) {
      return Errno.ENOENT;
    }
    return names.containsKey(place) ? Errno.EEXIST : null;
  }

  Errno ofLink(Name place, long node) {
    return links(node) == 0 ? Errno.ENOENT : ofMake(place);
  }

  Errno ofRemove(Name place, boolean directory) {
    Long node = names.get(place);
    if (node == null) {
      return Errno.ENOENT;
    } else if (directories.contains(node) != directory) {
      return directory ? Errno.ENOTDIR : Errno.EISDIR;
    }
    return list(node).isEmpty() ? null : Errno.ENOTEMPTY;
  }

  Errno ofRename(Name from, Name to, boolean replace) {
    Long moved = names.get(from);
    if (moved == null || links(to.parent()) == 0) {
      return Errno.ENOENT;
    } else if (contains(moved, to.parent())) {
      return Errno.EINVAL;
    } else if (!replace || !names.containsKey(to)) {
      return ofMake(to);
    }
    return moved.equals(names.get(to)) ? null : ofRemove(to, directories.contains(moved));
  }

  private boolean contains(long top, long node) {
    return top == node
        || list(top).stream().anyMatch(name -> contains(names.get(new Name(top, name)), node));
  }
}
