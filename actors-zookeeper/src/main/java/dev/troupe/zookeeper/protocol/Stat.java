package dev.troupe.zookeeper.protocol;

/** A znode's metadata, in the order of the wire. */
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
  public static final int BYTES = 68;
}
