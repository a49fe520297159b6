package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Stat;

/** A znode of the {@link TreeModel}. Only the version of the model that made it changes it. */
final class ModelNode {
  final Request.Create made;
  final long owner;
  final long czxid;
  final long ctime;

  byte[] data;
  long mzxid;
  long mtime;
  int version;
  int aversion;

  int children;
  int childrenMade;
  int cversion;
  long pzxid;
  long ptime;

  ModelNode(Request.Create made, long owner, long zxid, long time) {
    this.made = made;
    this.owner = owner;
    czxid = zxid;
    ctime = time;
    data = made.data();
    mzxid = zxid;
    mtime = time;
    pzxid = zxid;
  }

  ModelNode copy() {
    ModelNode copy = new ModelNode(made, owner, czxid, ctime);
    copy.data = data;
    copy.mzxid = mzxid;
    copy.mtime = mtime;
    copy.version = version;
    copy.aversion = aversion;
    copy.children = children;
    copy.childrenMade = childrenMade;
    copy.cversion = cversion;
    copy.pzxid = pzxid;
    copy.ptime = ptime;
    return copy;
  }

  Stat stat() {
    return new Stat(
        czxid,
        mzxid,
        ctime,
        mtime,
        version,
        cversion,
        aversion,
        owner,
        data.length,
        children,
        pzxid);
  }

  /** The log time at which it goes by itself, or the greatest long. */
  long due() {
    if (children > 0) {
      return Long.MAX_VALUE;
    }
    return switch (made.mode()) {
      case TTL, TTL_SEQUENTIAL -> mtime + made.ttl();
      case CONTAINER ->
          childrenMade == 0
              ? ctime + ZooKeeperWorld.CONTAINER_UNUSED_MILLIS
              : ptime + ZooKeeperWorld.CONTAINER_EMPTY_MILLIS;
      default -> Long.MAX_VALUE;
    };
  }
}
