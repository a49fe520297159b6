package dev.troupe.app.backup.services;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.Entry;
import dev.troupe.app.backup.Entry.Kind;
import dev.troupe.app.backup.Entry.Xattr;
import dev.troupe.app.backup.FileService;
import dev.troupe.app.backup.Pieces;
import dev.troupe.app.backup.Pieces.Piece;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.Listing;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.vfs.SpecialCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.util.ByteString;

/**
 * Frangipani in a backup. A piece is a whole file, known by its inode and the time of its last
 * change, which no program can set. It is compressed, so that holes take hardly any space.
 */
final class FrangipaniBackup implements FileService {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final byte[] ZEROS = new byte[Blocks.SIZE];

  /**
   * The mode of a folder until it is filled. It is closed to all and sticky, which has no other
   * use.
   */
  private static final int UNFINISHED = 01000;

  private final FsConnection connection;
  private final FrangipaniClient live;

  /** The first path of each file that has several, by inode. */
  private final Map<Long, String> linked = new HashMap<>();

  private FrangipaniClient snapshot;

  FrangipaniBackup(KnownCluster cluster, Screen unused) {
    this.connection = new FsConnection(cluster, Optional.empty(), LIMIT);
    this.live = connection.client();
    live.ignorePermissions();
  }

  @Override
  public void takeSnapshot(String name) {
    deleteSnapshot(name);
    live.await(fs -> fs.snapshot(name));
    snapshot = live.mountSnapshot(name);
    snapshot.ignorePermissions();
  }

  @Override
  public void deleteSnapshot(String name) {
    if (live.await(FrangipaniClient::map).snapshots().taken().stream()
        .anyMatch(taken -> taken.name().equals(name))) {
      live.await(fs -> fs.deleteSnapshot(name));
    }
  }

  @Override
  public void walk(Visitor visitor) throws IOException {
    walk("/", visitor);
  }

  private void walk(String path, Visitor visitor) throws IOException {
    FileStatus file = snapshot.await(fs -> fs.stat(path, false));
    Found found = describe(path, file);
    visitor.visit(path, () -> Optional.of(found));
    OptionalLong next =
        file.kind() == FileKind.DIRECTORY ? OptionalLong.of(0) : OptionalLong.empty();
    while (next.isPresent()) {
      long cursor = next.getAsLong();
      Listing page = snapshot.await(fs -> fs.list(path, cursor));
      for (DirectoryEntry child : page.entries()) {
        walk((path.equals("/") ? "" : path) + "/" + child.name(), visitor);
      }
      next = page.next();
    }
  }

  private Found describe(String path, FileStatus file) {
    String first = file.links() > 1 ? linked.putIfAbsent(file.inode(), path) : null;
    if (file.kind() == FileKind.DIRECTORY) {
      return found(path, file, Kind.FOLDER, null, List.of());
    } else if (first != null) {
      return found(path, file, Kind.HARD_LINK, first, List.of());
    } else if (file.kind() == FileKind.SYMLINK) {
      return found(path, file, Kind.LINK, snapshot.await(fs -> fs.readLink(path)), List.of());
    } else if (file.kind().isSpecial()) {
      return found(path, file, Kind.valueOf(file.kind().name()), null, List.of());
    }
    String identity =
        List.of(file.inode(), file.generation(), file.size(), file.created(), file.changed())
            .toString();
    Piece piece = new Piece(Pieces.name(identity), file.size(), true, out -> read(path, file, out));
    return found(path, file, Kind.FILE, null, file.size() == 0 ? List.of() : List.of(piece));
  }

  private Found found(String path, FileStatus file, Kind kind, String target, List<Piece> pieces) {
    return new Found(
        new Entry(
            path,
            kind,
            kind == Kind.FILE ? file.size() : 0,
            file.modified().toString(),
            file.accessed().toString(),
            file.mode(),
            Integer.toString(file.uid()),
            Integer.toString(file.gid()),
            0,
            0,
            target,
            pieces.stream().map(Piece::name).toList(),
            file.device() == 0 ? null : file.device(),
            kind == Kind.HARD_LINK ? null : xattrs(path)),
        pieces);
  }

  /** Null if there are none, so that the list omits the field. */
  private List<Xattr> xattrs(String path) {
    List<Xattr> all = new ArrayList<>();
    snapshot
        .await(fs -> new SpecialCalls(fs).xattrs(path, false))
        .forEach((name, value) -> all.add(new Xattr(name, value.encodeBase64().utf8String())));
    return all.isEmpty() ? null : all;
  }

  /** Petal is not asked for the blocks of holes. */
  private void read(String path, FileStatus status, OutputStream out) throws IOException {
    OpenFile file = snapshot.await(fs -> fs.open(path, Set.of(OpenFlag.READ), 0));
    long size = status.size();
    ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(size, FrangipaniClient.MOST_BYTES));
    for (long position = 0; position < size; ) {
      long from = position;
      long data =
          status.allocated() < size
              ? snapshot.await(fs -> new SpecialCalls(fs).skipHole(file, from))
              : from;
      if (data > from) {
        for (; position < data; position += ZEROS.length) {
          out.write(ZEROS, 0, (int) Math.min(ZEROS.length, data - position));
        }
        position = data;
      } else if (snapshot.await(fs -> fs.read(file, from, buffer.clear())) < 0) {
        throw new IOException(path + " is shorter than its inode says");
      } else {
        out.write(buffer.array(), 0, buffer.position());
        position += buffer.position();
      }
    }
    snapshot.await(fs -> fs.close(file));
  }

  @Override
  public boolean exists(String path) {
    try {
      live.await(fs -> fs.stat(path, false));
      return true;
    } catch (FrangipaniException e) {
      if (e.reason() != FrangipaniException.Reason.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  @Override
  public void create(Entry entry, Pieces pieces) throws IOException {
    switch (entry.kind()) {
      case FOLDER -> live.await(fs -> fs.mkdir(entry.path(), UNFINISHED));
      case LINK -> {
        live.await(fs -> fs.symlink(entry.path(), entry.target()));
        setAttributes(entry.path(), entry);
      }
      case HARD_LINK -> link(entry);
      case FILE, RECORDS -> createFile(entry, pieces);
      case FIFO, SOCKET, CHARACTER_DEVICE, BLOCK_DEVICE -> createSpecial(entry);
    }
  }

  /** A resumed restore keeps the files that are there, so the link's file may be another by now. */
  private void link(Entry entry) {
    FileStatus file = live.await(fs -> fs.stat(entry.target(), false));
    if (!file.modified().equals(Instant.parse(entry.modified()))) {
      throw CommandFailure.failed(
          "%s is a hard link to %s, which is not the saved file. Move that away, and add --resume"
              .formatted(entry.path(), entry.target()));
    }
    live.await(fs -> fs.link(entry.path(), entry.target()));
  }

  @Override
  public void makeFoldersAbove(String path) throws IOException {
    FileTrees.makeFolder(connection.path(path).getParent());
  }

  /** Frangipani makes no rename durable before the file's bytes, so this needs no sync. */
  private void createFile(Entry entry, Pieces pieces) throws IOException {
    String draft = freeDraft(entry);
    Set<OpenFlag> flags = Set.of(OpenFlag.CREATE_NEW, OpenFlag.WRITE);
    OpenFile file = live.await(fs -> fs.open(draft, flags, 0600));
    for (String piece : entry.pieces()) {
      try (InputStream in = pieces.open(piece)) {
        write(in, file);
      }
    }
    live.await(fs -> fs.truncate(file, entry.length(), true));
    live.await(fs -> fs.close(file));
    publish(draft, entry);
  }

  private void createSpecial(Entry entry) {
    String draft = freeDraft(entry);
    FileKind kind = FileKind.valueOf(entry.kind().name());
    int device = Objects.requireNonNullElse(entry.device(), 0);
    live.await(fs -> new SpecialCalls(fs).mknod(draft, kind, 0600, device));
    publish(draft, entry);
  }

  private String freeDraft(Entry entry) {
    String draft = entry.draftPath();
    if (exists(draft)) {
      live.await(fs -> fs.delete(draft));
    }
    return draft;
  }

  private void publish(String draft, Entry entry) {
    setAttributes(draft, entry);
    live.await(fs -> fs.rename(draft, entry.path(), false));
  }

  /** Each block of zeros becomes a hole. */
  private void write(InputStream in, OpenFile file) throws IOException {
    long position = 0;
    byte[] bytes = in.readNBytes(ZEROS.length);
    while (bytes.length > 0) {
      if (!Arrays.equals(bytes, 0, bytes.length, ZEROS, 0, bytes.length)) {
        long at = position;
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        live.await(fs -> fs.write(file, at, buffer));
      }
      position += bytes.length;
      bytes = in.readNBytes(ZEROS.length);
    }
  }

  @Override
  public void beginRoot(Entry root) {
    if (live.await(fs -> fs.list("/", 0)).entries().isEmpty()) {
      setAttributes("/", root);
    }
  }

  @Override
  public void finishFolder(Entry entry) {
    FileStatus now = live.await(fs -> fs.stat(entry.path(), false));
    int mode = now.mode() & 07777;
    if ((mode & 01777) == UNFINISHED) {
      setAttributes(entry.path(), entry);
    } else {
      Instant modified = Instant.parse(entry.modified());
      Instant accessed = Instant.parse(entry.accessed());
      // SFTP makes a home for user 0, which the narrower mode would close to its user.
      Integer owner = now.uid() == 0 ? Integer.valueOf(entry.owner()) : null;
      Attributes kept =
          new Attributes(entry.narrowing(mode), owner, null, modified, accessed, null);
      live.await(fs -> fs.setAttributes(entry.path(), false, kept));
    }
  }

  private void setAttributes(String path, Entry entry) {
    Attributes attributes =
        new Attributes(
            entry.permission(),
            Integer.valueOf(entry.owner()),
            Integer.valueOf(entry.group()),
            Instant.parse(entry.modified()),
            Instant.parse(entry.accessed()),
            null);
    live.await(fs -> fs.setAttributes(path, false, attributes));
    if (entry.xattrs() != null) { // after the owner, whose change drops a program's capabilities
      Map<String, ByteString> all = new TreeMap<>();
      entry
          .xattrs()
          .forEach(it -> all.put(it.name(), ByteString.fromString(it.value()).decodeBase64()));
      live.await(fs -> new SpecialCalls(fs).addXattrs(path, all));
    }
  }

  @Override
  public void close() {
    try (connection) {
      if (snapshot != null) {
        snapshot.await(FrangipaniClient::unmount);
      }
    }
  }
}
