package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.petal.Blocks;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The entries of a {@code Directory} whose names hash alike, sorted by name. */
public final class Bucket extends Metadata {
  private static final int ENTRY_BYTES = 6;

  private List<DirectoryEntry> entries = new ArrayList<>();
  private int bytes = 1 + Long.BYTES;

  /** How many entries need the later format. */
  private int extended;

  public Bucket(long block) {
    super(block);
  }

  public List<DirectoryEntry> entries() {
    return entries;
  }

  /** Null if there is none. */
  public DirectoryEntry find(String name) {
    int at = search(name);
    return at < 0 ? null : entries.get(at);
  }

  public void add(DirectoryEntry entry) {
    bytes += ENTRY_BYTES + NameBytes.encode(entry.name()).length;
    if (bytes > Blocks.SIZE) {
      throw Reason.NO_SPACE.at(
          entry.name(), "too many long names of the directory have the same hash");
    }
    entries.add(-search(entry.name()) - 1, entry);
    extended += countExtended(entry);
  }

  public void remove(String name) {
    extended -= countExtended(entries.remove(search(name)));
    bytes -= ENTRY_BYTES + NameBytes.encode(name).length;
  }

  private static int countExtended(DirectoryEntry entry) {
    return entry.kind().isSpecial() || NameBytes.hasEscapes(entry.name()) ? 1 : 0;
  }

  @Override
  public int format() {
    return extended > 0 ? EXTENDED : PLAIN;
  }

  private int search(String name) {
    return Collections.binarySearch(
        entries,
        new DirectoryEntry(name, 0, null),
        (one, other) -> one.name().compareTo(other.name()));
  }

  @Override
  public Bucket copy() {
    Bucket copy = new Bucket(block);
    copy.entries = new ArrayList<>(entries);
    copy.bytes = bytes;
    copy.extended = extended;
    return copy;
  }

  @Override
  void write(DataOutputStream out) throws IOException {
    for (DirectoryEntry entry : entries) {
      byte[] name = NameBytes.encode(entry.name());
      out.writeByte(name.length);
      out.write(name);
      out.writeInt((int) entry.inode());
      out.writeByte(entry.kind().code);
    }
  }

  @Override
  void read(DataInputStream in) throws IOException {
    bytes += in.available();
    for (String last = ""; in.available() > 0; ) {
      DirectoryEntry entry =
          new DirectoryEntry(
              NameBytes.decode(in.readNBytes(in.readUnsignedByte())),
              in.readInt(),
              FileKind.of(in.readByte()));
      if (entry.name().compareTo(last) <= 0
          || entry.inode() <= Layout.ROOT
          || entry.inode() >= Layout.INODES) {
        throw new IOException("its entry " + entry.name() + " makes no sense");
      }
      entries.add(entry);
      extended += countExtended(entry);
      last = entry.name();
    }
  }

  @Override
  public int weight() {
    return 80 + bytes + 80 * entries.size();
  }
}
