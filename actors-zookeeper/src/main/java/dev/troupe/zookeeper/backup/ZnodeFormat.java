package dev.troupe.zookeeper.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.tree.AclRules;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.Lifetime;
import dev.troupe.zookeeper.tree.Znode;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Znodes as bytes, in snapshots and backups: each before its children, and then an end mark. */
public final class ZnodeFormat {
  private static final int END = 0;
  private static final int PERSISTENT = 1;
  private static final int EPHEMERAL = 2;
  private static final int CONTAINER = 3;
  private static final int TTL = 4;

  private ZnodeFormat() {}

  public static void write(DataOutputStream out, String path, Znode node) throws IOException {
    Znode.Content content = node.content();
    writeLifetime(out, content.lifetime());
    writeText(out, path);
    writeBytes(out, content.data());
    out.writeInt(content.acl().size());
    for (Acl entry : content.acl()) {
      out.writeInt(entry.perms());
      writeText(out, entry.id().scheme());
      writeText(out, entry.id().id());
    }
    out.writeLong(content.czxid());
    out.writeLong(content.ctime());
    out.writeLong(content.mzxid());
    out.writeLong(content.mtime());
    out.writeInt(content.version());
    out.writeInt(content.aversion());
    out.writeInt(node.history().created());
    out.writeLong(node.history().zxid());
    out.writeLong(node.history().time());
  }

  public static void writeEnd(DataOutputStream out) throws IOException {
    out.writeByte(END);
  }

  private static void writeLifetime(DataOutputStream out, Lifetime lifetime) throws IOException {
    if (lifetime instanceof Lifetime.Ephemeral ephemeral) {
      out.writeByte(EPHEMERAL);
      out.writeLong(ephemeral.session());
    } else if (lifetime instanceof Lifetime.Container container) {
      out.writeByte(CONTAINER);
      out.writeLong(container.grace());
      out.writeLong(container.unused());
    } else if (lifetime instanceof Lifetime.Ttl ttl) {
      out.writeByte(TTL);
      out.writeLong(ttl.millis());
    } else {
      out.writeByte(PERSISTENT);
    }
  }

  /** Hands over each znode, as a leaf, up to the end mark. */
  public static void readAll(DataInputStream in, DataTree.Visitor<IOException> visitor)
      throws IOException {
    for (int kind = in.readUnsignedByte(); kind != END; kind = in.readUnsignedByte()) {
      Lifetime lifetime = readLifetime(in, kind);
      String path = readText(in);
      Znode.Content content =
          new Znode.Content(
              readBytes(in),
              readAcl(in),
              lifetime,
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readInt(),
              in.readInt());
      Znode.History history = new Znode.History(in.readInt(), in.readLong(), in.readLong());
      visitor.visit(path, Znode.leaf(content, history));
    }
  }

  private static Lifetime readLifetime(DataInputStream in, int kind) throws IOException {
    return switch (kind) {
      case PERSISTENT -> Lifetime.Persistent.INSTANCE;
      case EPHEMERAL -> new Lifetime.Ephemeral(in.readLong());
      case CONTAINER -> new Lifetime.Container(in.readLong(), in.readLong());
      case TTL -> new Lifetime.Ttl(in.readLong());
      default -> throw new IOException("a znode is of the unknown kind " + kind);
    };
  }

  private static List<Acl> readAcl(DataInputStream in) throws IOException {
    List<Acl> acl = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      acl.add(new Acl(in.readInt(), new Id(readText(in), readText(in))));
    }
    return AclRules.stored(acl);
  }

  public static void writeText(DataOutputStream out, String text) throws IOException {
    writeBytes(out, text.getBytes(UTF_8));
  }

  public static String readText(DataInputStream in) throws IOException {
    byte[] bytes = readBytes(in);
    return bytes == null ? "" : new String(bytes, UTF_8);
  }

  public static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes == null ? -1 : bytes.length);
    if (bytes != null) {
      out.write(bytes);
    }
  }

  /** Takes no more memory than there are bytes, whatever the length says. */
  public static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0) {
      return null;
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new IOException("the bytes end within a znode");
    }
    return bytes;
  }
}
