package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.NameBytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.util.ByteString;

/** A file's extended attributes, which are part of its inode. It never changes. */
public record Xattrs(SortedMap<String, ByteString> byName) {
  static final Xattrs NONE = new Xattrs(new TreeMap<>());

  /** With the most locked ranges, or the longest target, the inode is then still one block. */
  static final int MAX_BYTES = 24 << 10;

  private static final String CAPABILITIES = "security.capability";
  private static final int LENGTHS = 1 + Short.BYTES;

  public Xattrs {
    byName = Collections.unmodifiableSortedMap(byName);
  }

  public Xattrs with(String name, ByteString value) {
    if (name.isEmpty()
        || name.indexOf('\0') >= 0
        || NameBytes.isTooLong(name)
        || !NameBytes.isCanonical(name)) {
      throw Reason.INVALID.at(name, "an attribute's name has 1 to 255 bytes, and no NUL");
    }
    SortedMap<String, ByteString> all = new TreeMap<>(byName);
    all.put(name, value);
    Xattrs more = new Xattrs(all);
    if (more.storedBytes() > MAX_BYTES) {
      throw Reason.NO_SPACE.at(name, "the extended attributes of a file have 24 KiB at most");
    }
    return more;
  }

  public Xattrs without(String name) {
    if (!byName.containsKey(name)) {
      return this;
    }
    SortedMap<String, ByteString> rest = new TreeMap<>(byName);
    rest.remove(name);
    return new Xattrs(rest);
  }

  /** As on Linux, a program loses its capabilities when its bytes or its owner change. */
  public Xattrs withoutCapabilities() {
    return without(CAPABILITIES);
  }

  boolean isEmpty() {
    return byName.isEmpty();
  }

  int storedBytes() {
    int bytes = 0;
    for (Map.Entry<String, ByteString> one : byName.entrySet()) {
      bytes += LENGTHS + NameBytes.encode(one.getKey()).length + one.getValue().size();
    }
    return bytes;
  }

  void write(DataOutputStream out) throws IOException {
    out.writeShort(byName.size());
    for (Map.Entry<String, ByteString> one : byName.entrySet()) {
      byte[] name = NameBytes.encode(one.getKey());
      out.writeByte(name.length);
      out.write(name);
      out.writeShort(one.getValue().size());
      out.write(one.getValue().toArrayUnsafe());
    }
  }

  static Xattrs read(DataInputStream in) throws IOException {
    SortedMap<String, ByteString> all = new TreeMap<>();
    for (int count = in.readUnsignedShort(); count > 0; count--) {
      String name = NameBytes.decode(in.readNBytes(in.readUnsignedByte()));
      byte[] value = new byte[in.readUnsignedShort()];
      in.readFully(value);
      all.put(name, ByteString.fromArrayUnsafe(value));
    }
    return new Xattrs(all);
  }
}
