package dev.troupe.zookeeper.tree;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Stat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** A bounded part of one znode, as a client without identities would see it. */
public sealed interface ZnodeView {
  int MAX_DATA_BYTES = 64 << 10;
  int MAX_CHILDREN = 200;

  /** A list of children also ends with the name that reaches this sum, as names may be long. */
  int MAX_NAME_CHARS = 64 << 10;

  /**
   * A znode that world:anyone may read.
   *
   * @param zxid of the tree that it is from
   * @param data the first bytes; the Stat has the whole length
   * @param children sorted, from the offset that was asked for
   */
  record Shown(long zxid, Stat stat, byte[] data, List<String> children) implements ZnodeView {
    public static ZnodeView of(DataTree tree, String path, int offset) {
      if (!Paths.isValid(path)) {
        return Refused.BAD_PATH;
      }
      Znode stored = tree.find(path);
      if (stored == null) {
        return Refused.MISSING;
      }
      if (!AclRules.allows(stored.acl(), Acl.READ, List.of())) {
        return Refused.UNREADABLE;
      }
      Znode node = QuotaRules.shown(tree, path, stored);
      int length = Math.min(node.content().length(), MAX_DATA_BYTES);
      byte[] data = length == 0 ? new byte[0] : Arrays.copyOf(node.content().data(), length);
      return new Shown(tree.zxid(), node.stat(), data, names(node, offset));
    }

    private static List<String> names(Znode node, int offset) {
      List<String> names = new ArrayList<>();
      Iterator<String> all = node.children().keySet().iterator();
      for (int passed = 0; passed < offset && all.hasNext(); passed++) {
        all.next();
      }
      for (int chars = 0;
          all.hasNext() && names.size() < MAX_CHILDREN && chars < MAX_NAME_CHARS; ) {
        String name = all.next();
        names.add(name);
        chars += name.length();
      }
      return List.copyOf(names);
    }
  }

  /** Why nothing is shown. An unreadable znode has no Stat either, as {@code exists} needs READ. */
  enum Refused implements ZnodeView {
    BAD_PATH,
    MISSING,
    UNREADABLE
  }
}
