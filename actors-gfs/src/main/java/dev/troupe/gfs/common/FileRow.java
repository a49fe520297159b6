package dev.troupe.gfs.common;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;

/**
 * A file as it is stored. What neighbours have in common comes first, since a page stores that
 * once. Checkpoints hold these bytes.
 *
 * @param origin as {@code FileEntry.origin()}
 * @param folder the id of the one that it is in; 0 for a draft and for a deleted file
 * @param chunks how many it has
 * @param firstChunk its handle; the others are in {@code Tables.Table.FILE_CHUNKS}
 * @param packId the pack that has the bytes: its own id for a pack; 0 for any other file with
 *     chunks
 * @param packOffset of a packed file, which has no chunks
 */
public record FileRow(
    long id,
    FileKind kind,
    long chunkSize,
    int replication,
    long origin,
    FileAttributes attributes,
    long folder,
    String name,
    long modifiedMillis,
    long deletedMillis,
    long length,
    int chunks,
    long firstChunk,
    long packId,
    int packOffset) {

  public static FileRow created(
      long id, FileKind kind, long chunkSize, int replication, long millis) {
    return new FileRow(
        id, kind, chunkSize, replication, 0, FileAttributes.NONE, 0, "", millis, 0, 0, 0, id, 0, 0);
  }

  public static FileRow unpack(long id, byte[] bytes) {
    Unpacker in = new Unpacker(bytes);
    FileKind kind = in.number() == 0 ? FileKind.PLAIN : FileKind.RECORDS;
    FileRow row =
        new FileRow(
            id,
            kind,
            in.number(),
            in.count(),
            in.number(),
            unpack(in),
            in.number(),
            in.text(),
            in.number(),
            in.number(),
            in.number(),
            in.count(),
            id + in.signed(),
            0,
            0);
    return in.isAtEnd() ? row : row.inPack(id + in.signed(), in.count());
  }

  /** The pack comes last, and only a packed file has it. */
  public byte[] pack() {
    Packer out = new Packer(64).number(kind == FileKind.PLAIN ? 0 : 1);
    pack(out.number(chunkSize).number(replication).number(origin), attributes)
        .number(folder)
        .text(name)
        .number(modifiedMillis)
        .number(deletedMillis)
        .number(length)
        .number(shownChunks())
        .signed(firstChunk - id);
    if (packId != 0) {
      out.signed(packId - id).number(packOffset);
    }
    return out.toBytes();
  }

  static Packer pack(Packer out, FileAttributes attributes) {
    return attributes.equals(FileAttributes.NONE)
        ? out.number(0)
        : out.number(1)
            .text(attributes.owner())
            .text(attributes.group())
            .signed(attributes.permission())
            .number(attributes.accessedMillis());
  }

  static FileAttributes unpack(Unpacker in) {
    return in.number() == 0
        ? FileAttributes.NONE
        : new FileAttributes(in.text(), in.text(), (int) in.signed(), in.number());
  }

  /** Of a file of records the master knows only the full chunks. */
  long knownLength() {
    return kind == FileKind.RECORDS ? Math.max(0, chunks - 1L) * chunkSize : length;
  }

  public FileStatus status(String path) {
    return new FileStatus(
        path,
        id,
        kind,
        knownLength(),
        shownChunks(),
        chunkSize,
        replication,
        modifiedMillis,
        attributes,
        kind == FileKind.RECORDS ? origin : 0);
  }

  public FolderRow.Totals totals() {
    long bytes = knownLength();
    return new FolderRow.Totals(1, 0, kind == FileKind.RECORDS ? 1 : 0, bytes, bytes * replication);
  }

  public FileRow placed(long newId, long newFolder, String newName, long newDeletedMillis) {
    return new FileRow(
        newId,
        kind,
        chunkSize,
        replication,
        origin,
        attributes,
        newFolder,
        newName,
        modifiedMillis,
        newDeletedMillis,
        length,
        chunks,
        firstChunk,
        packId,
        packOffset);
  }

  public FileRow sized(long newLength, int newChunks, long newFirstChunk) {
    return stored(newLength, newChunks, newFirstChunk, packId, packOffset);
  }

  public FileRow described(
      int newReplication, FileAttributes newAttributes, long newModifiedMillis) {
    return described(newReplication, origin, newAttributes, newModifiedMillis);
  }

  private FileRow described(
      int newReplication, long newOrigin, FileAttributes newAttributes, long newModifiedMillis) {
    return new FileRow(
        id,
        kind,
        chunkSize,
        newReplication,
        newOrigin,
        newAttributes,
        folder,
        name,
        newModifiedMillis,
        deletedMillis,
        length,
        chunks,
        firstChunk,
        packId,
        packOffset);
  }

  public FileRow from(long newOrigin) {
    return described(replication, newOrigin, attributes, modifiedMillis);
  }

  public FileRow modified(long millis) {
    return described(replication, attributes, millis);
  }

  public boolean isPack() {
    return packId == id;
  }

  public boolean isPacked() {
    return packId != 0 && packId != id;
  }

  /** Null unless the file is packed. */
  public PackRange range() {
    return isPacked() ? new PackRange(packId, packOffset, (int) length) : null;
  }

  /** To its users a packed file has one chunk. */
  private int shownChunks() {
    return isPacked() ? 1 : chunks;
  }

  /** Places the bytes in a pack, or with 0 in none. Only a pack itself keeps its chunks. */
  public FileRow inPack(long newPackId, int newOffset) {
    return stored(length, newPackId == id ? chunks : 0, firstChunk, newPackId, newOffset);
  }

  private FileRow stored(
      long newLength, int newChunks, long newFirstChunk, long newPackId, int newOffset) {
    return new FileRow(
        id,
        kind,
        chunkSize,
        replication,
        origin,
        attributes,
        folder,
        name,
        modifiedMillis,
        deletedMillis,
        newLength,
        newChunks,
        newFirstChunk,
        newPackId,
        newOffset);
  }
}
