package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.petal.Blocks;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A file of any kind; or a free inode, which keeps only its version. */
final class Inode extends Metadata {
  static final int READ = 0400;
  static final int WRITE = 0200;
  static final int SEARCH = 0100;

  private static final int DEVICE = 'n';
  private static final int XATTRS = 'x';
  private static final int HOLES = 'h';

  /** An advisory lock. It ends with its lease, so a dead workstation need not remove it. */
  record Range(long lease, long holder, long from, long to, boolean shared) {}

  /** Null if the inode is free. */
  FileKind kind;

  long generation;
  int links;
  long size;
  int buckets;
  int mode;
  int uid;
  int gid;
  Instant created = Instant.EPOCH;
  Instant modified = Instant.EPOCH;
  Instant accessed = Instant.EPOCH;
  Instant changed = Instant.EPOCH;
  String target = "";
  List<Range> ranges = List.of();
  int device;
  Xattrs xattrs = Xattrs.NONE;
  Holes holes = Holes.NONE;

  Inode(long block) {
    super(block);
    if (number() == Layout.ROOT) {
      begin(FileKind.DIRECTORY, 0, 0755, Instant.EPOCH);
    }
  }

  void begin(FileKind as, long inGeneration, int permissions, Instant now) {
    kind = as;
    generation = inGeneration;
    links = 1;
    buckets = isDirectory() ? 1 : 0;
    mode = permissions & 07777;
    created = now;
    accessed = now;
    touch(now);
  }

  void touch(Instant now) {
    modified = now;
    changed = now;
  }

  long number() {
    return Layout.inodeOf(block);
  }

  boolean isFree() {
    return kind == null;
  }

  boolean isDirectory() {
    return kind == FileKind.DIRECTORY;
  }

  long dataBytes() {
    return kind == FileKind.FILE ? size : 0;
  }

  void require(int permission, String path) {
    if ((mode & permission) != permission) {
      throw Reason.DENIED.at(path);
    }
  }

  FileStatus status() {
    return status(uid);
  }

  FileStatus status(int shownUid) {
    return new FileStatus(
        number(),
        generation,
        kind,
        links,
        size,
        mode,
        shownUid,
        gid,
        created,
        modified,
        accessed,
        changed,
        device,
        size - holes.bytesBefore(size));
  }

  @Override
  int format() {
    boolean special = !isFree() && kind.isSpecial();
    return special || !xattrs.isEmpty() || NameBytes.hasEscapes(target) ? EXTENDED : PLAIN;
  }

  @Override
  Inode copy() {
    Inode copy = new Inode(block);
    copy.begin(kind, generation, mode, created);
    copy.links = links;
    copy.size = size;
    copy.buckets = buckets;
    copy.uid = uid;
    copy.gid = gid;
    copy.modified = modified;
    copy.accessed = accessed;
    copy.changed = changed;
    copy.target = target;
    copy.ranges = ranges;
    copy.device = device;
    copy.xattrs = xattrs;
    copy.holes = holes;
    return copy;
  }

  @Override
  void write(DataOutputStream out) throws IOException {
    if (isFree()) {
      return;
    }
    out.writeByte(kind.code);
    out.writeLong(generation);
    out.writeInt(links);
    out.writeLong(size);
    out.writeInt(buckets);
    out.writeShort(mode);
    out.writeInt(uid);
    out.writeInt(gid);
    for (Instant time : List.of(created, modified, accessed, changed)) {
      out.writeLong(time.getEpochSecond());
      out.writeInt(time.getNano());
    }
    out.writeUTF(target);
    out.writeShort(ranges.size());
    for (Range range : ranges) {
      out.writeLong(range.lease());
      out.writeLong(range.holder());
      out.writeLong(range.from());
      out.writeLong(range.to());
      out.writeBoolean(range.shared());
    }
    writeOptional(out);
  }

  /** Holes are only a hint, so they need no {@link #EXTENDED} format. */
  private void writeOptional(DataOutputStream out) throws IOException {
    if (device != 0) {
      out.writeByte(DEVICE);
      out.writeInt(device);
    }
    if (!xattrs.isEmpty()) {
      out.writeByte(XATTRS);
      xattrs.write(out);
    }
    if (!holes.isEmpty() && out.size() + holes.storedBytes() < Blocks.SIZE) {
      out.writeByte(HOLES);
      holes.write(out);
    }
  }

  @Override
  void read(DataInputStream in) throws IOException {
    if (in.available() == 0) {
      return;
    }
    kind = FileKind.of(in.readByte());
    generation = in.readLong();
    links = in.readInt();
    size = in.readLong();
    buckets = in.readInt();
    mode = in.readUnsignedShort();
    uid = in.readInt();
    gid = in.readInt();
    created = time(in);
    modified = time(in);
    accessed = time(in);
    changed = time(in);
    target = in.readUTF();
    List<Range> locked = new ArrayList<>();
    for (int count = in.readUnsignedShort(); count > 0; count--) {
      locked.add(
          new Range(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readBoolean()));
    }
    ranges = List.copyOf(locked);
    if (dataBytes() < 0 || size > Layout.MAX_FILE_BYTES || isDirectory() != (buckets > 0)) {
      throw new IOException("its size makes no sense");
    }
    while (in.available() > 0) {
      switch (in.readByte()) {
        case DEVICE -> device = in.readInt();
        case XATTRS -> xattrs = Xattrs.read(in);
        case HOLES -> holes = Holes.read(in, dataBytes());
        default -> throw new IOException("it has an unknown part");
      }
    }
  }

  private static Instant time(DataInputStream in) throws IOException {
    return Instant.ofEpochSecond(in.readLong(), in.readInt());
  }

  @Override
  public int weight() {
    return 200
        + 3 * target.length()
        + 56 * ranges.size()
        + 160 * xattrs.byName().size()
        + xattrs.storedBytes()
        + holes.storedBytes();
  }
}
