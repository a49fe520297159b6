package dev.troupe.zookeeper;

import dev.troupe.zookeeper.tree.DataTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Each version of the model that some member has reached, by its zxid. */
final class Timeline {
  private final ZooKeeperWorld world;
  private final NavigableMap<Long, TreeModel> versions = new TreeMap<>(Map.of(0L, new TreeModel()));

  Timeline(ZooKeeperWorld world) {
    this.world = world;
  }

  TreeModel newest() {
    return versions.lastEntry().getValue();
  }

  /** Null if the group never had this zxid. */
  TreeModel at(long zxid) {
    return versions.get(zxid);
  }

  /** The versions behind one zxid, up to and with another. */
  Collection<TreeModel> between(long after, long upTo) {
    return after < upTo ? versions.subMap(after, false, upTo, true).values() : List.of();
  }

  void add(TreeModel next) {
    world.require(
        next.zxid > newest().zxid,
        "each change has a greater zxid",
        () -> next.events + " has " + next.zxid + ", behind " + newest().zxid);
    versions.put(next.zxid, next);
  }

  /** Holds a member's tree against the model of its zxid. */
  void compare(String member, DataTree tree) {
    String rule = "each member has the model's tree at each zxid";
    TreeModel model = at(tree.zxid());
    if (!world.require(model != null, rule, () -> member + " has made up " + tree.zxid())) {
      return;
    }
    List<String> paths = new ArrayList<>();
    tree.<RuntimeException>walk(
        (path, node) -> {
          if (path.length() > 1 && !path.startsWith("/zookeeper")) {
            paths.add(path);
            ModelNode right = model.nodes.get(path);
            world.require(
                right != null
                    && right.stat().equals(node.stat())
                    && Arrays.equals(right.data, node.content().data()),
                rule,
                () ->
                    "%s has %s as %s at zxid %s, and the model %s"
                        .formatted(
                            member,
                            path,
                            node.stat(),
                            tree.zxid(),
                            right == null ? "lacks it" : right.stat()));
          }
        });
    world.require(
        paths.size() + 1 == model.nodes.size(),
        rule,
        () -> member + " has " + paths + " at " + tree.zxid() + ", not " + model.nodes.keySet());
  }
}
