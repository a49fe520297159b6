package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.NameRules;
import dev.troupe.frangipani.workstation.NodeId;
import dev.troupe.frangipani.workstation.VfsCall;
import java.util.List;
import org.apache.pekko.util.ByteString;

/** The calls of a {@link Vfs} on extended attributes. The kernel checks who may make them. */
public record XattrCalls(Vfs vfs) {
  private static final List<String> NAMESPACES = List.of("user.", "trusted.", "security.");

  public VfsCall<ByteString> get(long node, String name) {
    requireSupported(name);
    return vfs.run(name, tx -> value(NodeId.resolve(tx, node, Mode.SHARED), name));
  }

  /** Only root sees the names in {@code trusted}. */
  public VfsCall<List<String>> list(long node, Vfs.User user) {
    return vfs.run(
        "listxattr",
        tx ->
            NodeId.resolve(tx, node, Mode.SHARED).xattrs.byName().keySet().stream()
                .filter(name -> user.uid() == 0 || !name.startsWith("trusted."))
                .toList());
  }

  public VfsCall<Void> set(
      long node, String name, ByteString value, boolean mustBeNew, boolean mustExist) {
    requireSupported(name);
    return vfs.change(
        name,
        tx -> {
          Inode inode = NodeId.resolve(tx, node, Mode.EXCLUSIVE);
          if (mustExist) {
            value(inode, name);
          }
          if (mustBeNew && inode.xattrs.byName().containsKey(name)) {
            throw Reason.EXISTS.at(name);
          }
          NameRules.setXattr(tx, inode, name, value);
        });
  }

  public VfsCall<Void> remove(long node, String name) {
    requireSupported(name);
    return vfs.change(
        name,
        tx -> {
          Inode inode = NodeId.resolve(tx, node, Mode.EXCLUSIVE);
          value(inode, name);
          NameRules.removeXattr(tx, inode, name);
        });
  }

  private static ByteString value(Inode inode, String name) {
    ByteString value = inode.xattrs.byName().get(name);
    if (value == null) {
      throw Errno.ENODATA.at(name, "the file has no such attribute");
    }
    return value;
  }

  /** An ACL is an attribute in {@code system}. Stored but not enforced, it would deceive. */
  private static void requireSupported(String name) {
    if (NAMESPACES.stream().noneMatch(name::startsWith)) {
      throw Errno.EOPNOTSUPP.at(name, "an attribute's name begins with one of " + NAMESPACES);
    } else if (NAMESPACES.contains(name)) {
      throw Reason.INVALID.at(name);
    }
  }
}
