package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.FormatMark;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.lock.Mode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One attempt at an operation, within one message of the workstation. It reads the cache under the
 * clerk's locks and edits copies; {@link #commit} puts them into the cache at once.
 */
public final class Transaction {
  /** Abandons the attempt. */
  static final class Miss extends RuntimeException {
    /** Calls back when there is a point in trying again, given all locks that were asked for. */
    final transient Consumer<Runnable> await;

    Miss(Consumer<Runnable> await) {
      super(null, null, false, false);
      this.await = await;
    }
  }

  record Need(long lock, Mode mode) {}

  private static final long READ_AHEAD_BYTES = 2 << 20;

  private final Mount mount;
  private final String subject;
  private final Set<Long> acquired;
  private final List<Need> needs = new ArrayList<>();
  private final List<Metadata> edited = new ArrayList<>();
  private final List<Runnable> effects = new ArrayList<>();
  private Instant now;
  private boolean privileged;
  private boolean throughOpenFile;
  private boolean reliesOnAllRead;
  private Confinement confinement;

  Transaction(Mount mount, String subject, Set<Long> acquired) {
    this.mount = mount;
    this.subject = subject;
    this.acquired = acquired;
  }

  public Transaction privileged() {
    privileged = true;
    return this;
  }

  public Transaction confined(Confinement to) {
    confinement = to;
    return this;
  }

  /** Null unless the operation is a confined user's. */
  Confinement confinement() {
    return confinement;
  }

  boolean isPrivileged() {
    return privileged;
  }

  void require(Inode inode, int permission, String path) {
    if (confinement != null) {
      confinement.ownership().require(inode, permission, path);
    } else if (!privileged) {
      inode.require(permission, path);
    }
  }

  public FileStatus status(Inode inode) {
    return confinement == null
        ? inode.status()
        : inode.status(confinement.ownership().shownUid(inode));
  }

  /** The change of attributes that the operation's user may make. */
  Attributes permitted(Inode inode, Attributes wanted) {
    return confinement == null ? wanted : confinement.ownership().permitted(inode, wanted, subject);
  }

  List<Need> needs() {
    return needs;
  }

  public void lock(long lock, Mode mode) {
    if (mode == Mode.EXCLUSIVE && isReadOnly()) {
      throw Reason.READ_ONLY.at(subject);
    }
    needs.add(new Need(lock, mode));
    if (!permits(lock, mode)) {
      throw new Miss(Runnable::run);
    }
  }

  /** Asks for the missing ones together, which spares a round trip for each. */
  void lockAll(Map<Long, Mode> locks) {
    locks.forEach((lock, mode) -> needs.add(new Need(lock, mode)));
    locks.forEach(mount.clerk::prefetch);
    locks.forEach(this::lock);
  }

  /** After a lost lease the change is kept only if no inode that it has read has changed. */
  void relyOnAllRead() {
    reliesOnAllRead = true;
  }

  void onNamed(Inode directory, DirectoryEntry entry) {
    if (mount instanceof LiveMount live) {
      live.losses.paths.onNamed(directory.block, entry.name(), Layout.inode(entry.inode()));
    }
  }

  private boolean permits(long lock, Mode mode) {
    return mount.clerk.permits(lock, mode, !acquired.isEmpty() && acquired.contains(lock));
  }

  /**
   * A lock that is missing is asked for in the mode that will be needed, which spares an upgrade.
   */
  private void lockToRead(long lock, Mode intent, Runnable onMiss) {
    if (permits(lock, Mode.SHARED)) {
      needs.add(new Need(lock, Mode.SHARED));
    } else {
      onMiss.run();
      boolean exclusive = intent == Mode.EXCLUSIVE && !isReadOnly() && mount.isLikelyToChange(lock);
      lock(lock, exclusive ? Mode.EXCLUSIVE : Mode.SHARED);
    }
  }

  public Inode inode(long number, Mode intent) {
    lockToRead(Layout.inode(number), intent, () -> {});
    return (Inode) sound(Layout.inode(number));
  }

  Inode inode(DirectoryEntry entry, Mode intent) {
    long block = Layout.inode(entry.inode());
    lockToRead(block, intent, () -> mount.statAhead.onMiss(entry, intent));
    if (entry.kind() == FileKind.DIRECTORY && mount.cache.get(block) == null) {
      prefetch(Layout.bucket(entry.inode(), 0));
    }
    Inode inode = (Inode) sound(block);
    if (inode.kind != entry.kind()) {
      throw Reason.DAMAGED.at(subject, "the entry " + entry.name() + " names a wrong inode");
    }
    return inode;
  }

  public Inode inode(OpenFile open, Mode intent) {
    open.requireOpenAt(mount);
    throughOpenFile = true;
    Inode inode = inode(open.inode, intent);
    if (inode.isFree() || inode.generation != open.generation) {
      throw Reason.DAMAGED.at(subject, "the open file is gone");
    } else if (confinement != null) {
      confinement.require(open.path, inode, intent == Mode.EXCLUSIVE, subject);
    }
    return inode;
  }

  public Segment segment(long block) {
    lock(block, Mode.EXCLUSIVE);
    return (Segment) sound(block);
  }

  /** Of a directory whose inode was read. */
  public Bucket bucket(long block) {
    return (Bucket) sound(block);
  }

  /** Of a file whose inode was read. */
  Page page(long block) {
    return (Page) sound(block);
  }

  /** Of an inode that was read. */
  public void prefetch(long block) {
    mount.cache.get(block);
  }

  /** A mounted folder gets more: a node's workstation shares its cache among many clients. */
  long readAheadBytes() {
    return mount.kernel == null ? READ_AHEAD_BYTES : 2 * READ_AHEAD_BYTES;
  }

  boolean isMappedForWriting(Inode file) {
    return mount.kernel != null && mount.kernel.mappings.isWritable(file.block);
  }

  private Content sound(long block) {
    Content content = content(block);
    if (content instanceof Content.Damaged damaged) {
      throw Reason.DAMAGED.at(subject, damaged.why());
    }
    return content;
  }

  public Content content(long block) {
    Metadata own = own(block);
    Content content = own == null ? mount.cache.get(block) : own;
    if (content == null) {
      throw new Miss(again -> mount.cache.whenLoaded(block, again));
    }
    return content;
  }

  private Metadata own(long block) {
    for (Metadata metadata : edited) {
      if (metadata.block == block) {
        return metadata;
      }
    }
    return null;
  }

  /** This transaction's copy. */
  @SuppressWarnings("unchecked") // a block's number decides its class
  public <M extends Metadata> M edit(M original) {
    Metadata own = own(original.block);
    return (M) (own == null ? put(original.copy()) : own);
  }

  /** Replaces a block, whatever it has. */
  public <M extends Metadata> M put(M metadata) {
    lock(Layout.lockOf(metadata.block), Mode.EXCLUSIVE);
    edited.remove(own(metadata.block));
    edited.add(metadata);
    return metadata;
  }

  /** Of a file whose inode is edited, too. */
  void write(long block, Page page, Consumer<Page> change) {
    onCommit(
        () -> {
          change.accept(page);
          mount.cache.put(block, page);
        });
  }

  /** Of a file whose inode is edited, too. */
  void truncate(Inode file, long size) {
    onCommit(() -> mount.cache.truncate(file.block, size));
    onCommit(() -> writer().unwritten.onTruncated(file.block, size));
  }

  public OpenFile open(String path, Inode file, Set<OpenFlag> flags) {
    if (flags.contains(OpenFlag.WRITE) && isReadOnly()) {
      throw Reason.READ_ONLY.at(subject);
    }
    OpenFile open = new OpenFile(mount, mount.nextHandle(), path, file, flags);
    throughOpenFile = open.writes;
    onCommit(() -> mount.add(open));
    return open;
  }

  void onListed(List<DirectoryEntry> entries) {
    mount.statAhead.onListed(entries);
  }

  public void onCommit(Runnable effect) {
    effects.add(effect);
  }

  boolean isReadOnly() {
    return !(mount instanceof LiveMount);
  }

  public LiveMount writer() {
    if (mount instanceof LiveMount live) {
      return live;
    }
    throw Reason.READ_ONLY.at(subject);
  }

  public Instant now() {
    if (now == null) {
      now = Instant.ofEpochMilli(mount.world.clock().wallMillis());
    }
    return now;
  }

  /** Above every version that this workstation has read or written. */
  long version() {
    return mount.cache.highestVersion() + 1;
  }

  void commit() {
    if (!edited.isEmpty()) {
      writer().writeBack.admit(subject);
      if (edited.stream().anyMatch(metadata -> metadata.format() == Metadata.EXTENDED)) {
        raiseFormat(Metadata.EXTENDED);
      }
      writer().unwritten.onCommit(edited, reliesOnAllRead ? needs : List.of());
      if (!throughOpenFile) {
        writer().writeBack.requestSoon(); // no writer will close it
      }
    }
    long version = version();
    for (Metadata metadata : edited) {
      metadata.version = version;
      mount.onUsed(metadata.block, true);
      if (mount.kernel != null && metadata instanceof Inode inode) {
        mount.kernel.onChanged(inode);
      }
      mount.cache.put(metadata.block, metadata);
    }
    effects.forEach(Runnable::run);
  }

  /** In the transaction that writes such a block, so no snapshot has the block without the mark. */
  public void raiseFormat(int format) {
    Inode mark = inode(FormatMark.INODE, Mode.SHARED);
    if (FormatMark.format(mark) < format) {
      Inode raised = edit(mark);
      raised.begin(FileKind.FILE, 0, 0, now());
      raised.buckets = -format;
    }
  }
}
