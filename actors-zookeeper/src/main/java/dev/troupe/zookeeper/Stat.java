package dev.troupe.zookeeper;

import org.apache.pekko.annotation.InternalApi;

/** A znode's metadata, in the order of the wire. */
@InternalApi
public record Stat(
    long czxid,
    long mzxid,
    long ctime,
    long mtime,
    int version,
    int cversion,
    int aversion,
    long ephemeralOwner,
    int dataLength,
    int numChildren,
    long pzxid) {
  static final int BYTES = 68;
}
