package dev.troupe.zookeeper.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.SaslIds;
import dev.troupe.zookeeper.protocol.Stat;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.Lifetime;
import dev.troupe.zookeeper.tree.Znode;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Writes a file of znodes that {@code ZooKeeperMember.restore} takes. It has a header, the znodes,
 * the highest zxid among them and a checksum. Ephemerals are left out, as their sessions are.
 */
public final class Backup {
  private static final byte[] HEADER = "troupe zookeeper backup 1\n".getBytes(US_ASCII);

  private final CheckedOutputStream checked;
  private final DataOutputStream out;
  private long zxid;
  private long znodes;

  /** Begins a backup. The stream stays the caller's to close. */
  public Backup(OutputStream stream) throws IOException {
    checked = new CheckedOutputStream(new BufferedOutputStream(stream, 1 << 16), new CRC32C());
    out = new DataOutputStream(checked);
    out.write(HEADER);
  }

  /** Writes a whole tree, and returns the number of znodes in the file. */
  public static long write(DataTree tree, OutputStream stream) throws IOException {
    Backup backup = new Backup(stream);
    backup.zxid = tree.zxid();
    tree.walk(backup::add);
    return backup.finish();
  }

  /** A file without znodes, whose restore only raises the zxid above this one. */
  public static byte[] empty(long zxid) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    Backup backup = new Backup(file);
    backup.zxid = zxid;
    backup.finish();
    return file.toByteArray();
  }

  /**
   * Adds a znode as another ZooKeeper shows it, after its parent. Its versions and its counter of
   * sequential children stay.
   */
  public void add(String path, byte[] data, List<Acl> acl, Stat stat) throws IOException {
    add(path, data, acl, stat, 0);
  }

  /** The same, with the {@link ApacheFolder#owner} that makes it a container or gives it a TTL. */
  public void add(String path, byte[] data, List<Acl> acl, Stat stat, long storedOwner)
      throws IOException {
    Lifetime lifetime =
        stat.ephemeralOwner() == 0
            ? ApacheFolder.lifetime(storedOwner)
            : new Lifetime.Ephemeral(stat.ephemeralOwner());
    Znode.Content content =
        new Znode.Content(
            data,
            SaslIds.stored(acl),
            lifetime,
            stat.czxid(),
            stat.ctime(),
            stat.mzxid(),
            stat.mtime(),
            stat.version(),
            stat.aversion());
    // cversion counts creates and deletes, and their difference is the number of children.
    int created = (int) (Integer.toUnsignedLong(stat.cversion() + stat.numChildren()) / 2);
    add(path, Znode.leaf(content, new Znode.History(created, stat.pzxid(), stat.mtime())));
  }

  private void add(String path, Znode node) throws IOException {
    zxid = Math.max(zxid, Math.max(node.content().mzxid(), node.history().zxid()));
    if (node.owner() == 0) {
      ZnodeFormat.write(out, path, node);
      znodes += Paths.isFixed(path) ? 0 : 1;
    }
  }

  /** Ends the backup, and returns how many znodes it has beside those of every tree. */
  public long finish() throws IOException {
    ZnodeFormat.writeEnd(out);
    out.writeLong(zxid);
    out.writeInt((int) checked.getChecksum().getValue());
    out.flush();
    return znodes;
  }

  /**
   * Reads a whole file, and returns how many znodes it has beside those of every tree.
   *
   * @throws IOException with the reason, if it is no sound backup
   */
  public static long check(InputStream stream) throws IOException {
    long[] znodes = {0};
    read(stream, (path, leaf) -> znodes[0] += Paths.isFixed(path) ? 0 : 1);
    return znodes[0];
  }

  /**
   * Writes a backup with some znodes of another, and returns their number.
   *
   * @param paths gives a znode's path in the copy, or nothing to leave it out
   */
  public static long copy(
      InputStream from, OutputStream to, Function<String, Optional<String>> paths)
      throws IOException {
    return copy(from, to, paths, true);
  }

  /** The same, with or without the znodes of every tree, such as the root. */
  public static long copy(
      InputStream from, OutputStream to, Function<String, Optional<String>> paths, boolean fixed)
      throws IOException {
    Backup copy = new Backup(to);
    copy.zxid =
        read(
            from,
            (path, leaf) -> {
              Optional<String> target =
                  Paths.isFixed(path) ? Optional.of(path).filter(any -> fixed) : paths.apply(path);
              if (target.isPresent()) {
                copy.add(target.get(), leaf);
              }
            });
    return copy.finish();
  }

  /** Hands over each znode, and returns the highest zxid if the whole file is sound. */
  static long read(InputStream stream, DataTree.Visitor<IOException> visitor) throws IOException {
    CheckedInputStream checked = new CheckedInputStream(stream, new CRC32C());
    DataInputStream in = new DataInputStream(checked);
    if (!Arrays.equals(in.readNBytes(HEADER.length), HEADER)) {
      throw new IOException("this is no backup of Troupe's ZooKeeper");
    }
    try {
      ZnodeFormat.readAll(in, visitor);
      long zxid = in.readLong();
      int sum = (int) checked.getChecksum().getValue();
      if (in.readInt() != sum || in.read() >= 0) {
        throw new IOException("the backup is damaged: its checksum is wrong");
      }
      return zxid;
    } catch (EOFException e) {
      throw new IOException("the backup is cut short", e);
    }
  }
}
