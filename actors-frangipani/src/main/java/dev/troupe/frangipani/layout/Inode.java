package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.petal.Blocks;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A file of any kind; or a free inode, which keeps only its version. */
public final class Inode extends Metadata {
  public static final int READ = 0400;
  public static final int WRITE = 0200;
  public static final int SEARCH = 0100;

  private static final int DEVICE = 'n';
  private static final int XATTRS = 'x';
  private static final int HOLES = 'h';

  /** An advisory lock. It ends with its lease, so a dead workstation need not remove it. */
  public record Range(long lease, long holder, long from, long to, boolean shared) {}

  /** Null if the inode is free. */
  public FileKind kind;

  public long generation;
  public int links;
  public long size;
  public int buckets;
  public int mode;
  public int uid;
  public int gid;
  public Instant created = Instant.EPOCH;
  public Instant modified = Instant.EPOCH;
  public Instant accessed = Instant.EPOCH;
  public Instant changed = Instant.EPOCH;
  public String target = "";
  public List<Range> ranges = List.of();
  public int device;
  public Xattrs xattrs = Xattrs.NONE;
  public Holes holes = Holes.NONE;

  public Inode(long block) {
    super(block);
    if (number() == Layout.ROOT) {
      begin(FileKind.DIRECTORY, 0, 0755, Instant.EPOCH);
    }
  }

  public void begin(FileKind as, long inGeneration, int permissions, Instant now) {
    kind = as;
    generation = inGeneration;
    links = 1;
    buckets = isDirectory() ? 1 : 0;
    mode = permissions & 07777;
    created = now;
    accessed = now;
    touch(now);
  }

  public void touch(Instant now) {
    modified = now;
    changed = now;
  }

  public long number() {
    return Layout.inodeOf(block);
  }

  public boolean isFree() {
    return kind == null;
  }

  public boolean isDirectory() {
    return kind == FileKind.DIRECTORY;
  }

  public long dataBytes() {
    return kind == FileKind.FILE ? size : 0;
  }

  public void require(int permission, String path) {
    if ((mode & permission) != permission) {
      throw Reason.DENIED.at(path);
    }
  }

  public FileStatus status() {
    return status(uid);
  }

  public FileStatus status(int shownUid) {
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
  public int format() {
    boolean special = !isFree() && kind.isSpecial();
    return special || !xattrs.isEmpty() || NameBytes.hasEscapes(target) ? EXTENDED : PLAIN;
  }

  @Override
  public Inode copy() {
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
