package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Usage;
import dev.troupe.frangipani.rescue.Program;
import dev.troupe.frangipani.workstation.Call;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.Kernel;
import dev.troupe.frangipani.workstation.KernelCache;
import dev.troupe.frangipani.workstation.LiveMount;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.Mount;
import dev.troupe.frangipani.workstation.NameRules;
import dev.troupe.frangipani.workstation.NodeId;
import dev.troupe.frangipani.workstation.Operation;
import dev.troupe.frangipani.workstation.Transaction;
import dev.troupe.frangipani.workstation.VfsCall;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A workstation as a kernel calls it: by node, or by directory and name. The kernel checks
 * permissions. Any thread may make calls; only the workstation's actor touches the state.
 */
public final class Vfs {
  public static final long ROOT = Layout.ROOT;

  /** Stands for the time of the call in {@link Attributes}. */
  public static final Instant NOW = Instant.MAX;

  /** The caller, who owns what it creates. */
  public record User(int uid, int gid) {}

  /** A file, and for how long the kernel may cache its attributes and its name. */
  public record Entry(long node, FileStatus status, long attributeNanos, long nameNanos) {}

  /** The result of {@link #create}. */
  public record Created(Entry entry, OpenFile file) {}

  /** An entry of a directory, and the offset at which the listing goes on. */
  public record Listed(DirectoryEntry entry, long offset) {}

  /** Changes for {@link #setAttributes}; {@code dropsPrivileges} clears setuid and setgid. */
  public record Change(Attributes attributes, OptionalLong size, boolean dropsPrivileges) {}

  /** The kernel reports the last close of a mapped file only after the program has gone on. */
  private static final int MAPPED_TICKS = 5;

  private final FrangipaniClient client;
  private final KernelCache kernel;
  private final Parents parents = new Parents();
  private final SpecialNodes specials = new SpecialNodes();
  private final LockOwners locks = new LockOwners();

  /**
   * The directory of the last create. The kernel asks for its attributes before the next one, and a
   * shared lock for that would need an upgrade at once.
   */
  private long lastCreatedIn = -1;

  public Vfs(FrangipaniClient client, Kernel notified) {
    this.client = client;
    kernel = new KernelCache(notified, node -> notified.recallPages(node, pagesRecalled(node)));
  }

  public VfsCall<Entry> lookup(long parent, String name) {
    return run(
        name,
        tx -> {
          Inode directory = NodeId.resolve(tx, parent, Mode.SHARED);
          Inode child = Lookup.in(tx, directory, name, Mode.SHARED).existing();
          tx.onCommit(() -> kernel.pin(NodeId.of(child)));
          // Only getAttributes checks the names in a directory.
          return entry(tx, parent, name, child, !child.isDirectory());
        });
  }

  /** The kernel has dropped so many of the entries that it got for each node. */
  public VfsCall<Void> forget(Map<Long, Long> lookups) {
    return call(
        "forget",
        (mount, call) -> {
          lookups.forEach(parents::forget);
          lookups.keySet().forEach(kernel::unpin);
          call.succeed(null);
        });
  }

  public VfsCall<Entry> getAttributes(long node) {
    Operation<Entry> unlessStale =
        tx -> {
          Optional<Entry> deleted = specials.ifDeleted(tx, node);
          if (deleted.isPresent()) {
            return deleted.get();
          }
          Inode inode =
              NodeId.resolve(tx, node, node == lastCreatedIn ? Mode.EXCLUSIVE : Mode.SHARED);
          return kernel.hasStaleNames(tx, inode) ? null : attributes(tx, inode, true);
        };
    return run("stat", unlessStale).repeatWhile(Objects::isNull, mount -> () -> false);
  }

  /** Through an open file it fails after a lost lease. */
  public VfsCall<Entry> setAttributes(long node, Optional<OpenFile> through, Change change) {
    return run(
        "setattr",
        tx -> {
          through.ifPresent(open -> open.requireOpenAt(tx.writer()));
          Inode inode = tx.edit(NodeId.resolve(tx, node, Mode.EXCLUSIVE));
          if (change.size().isPresent() && through.isEmpty()) {
            VfsRules.requireNotMapped(tx, inode);
          }
          change.size().ifPresent(size -> VfsRules.truncate(tx, inode, size));
          dropPrivileges(tx, inode, change.dropsPrivileges());
          NameRules.set(tx, inode, change.attributes());
          inode.modified = inode.modified.equals(NOW) ? tx.now() : inode.modified;
          inode.accessed = inode.accessed.equals(NOW) ? tx.now() : inode.accessed;
          return attributes(tx, inode, false);
        });
  }

  /** Makes a directory or an empty file. */
  public VfsCall<Entry> make(long parent, String name, FileKind kind, int mode, User user) {
    return make(parent, name, kind, mode, 0, user);
  }

  /** Also makes a FIFO, a socket or a device. */
  public VfsCall<Entry> make(
      long parent, String name, FileKind kind, int mode, int device, User user) {
    return run(
        name,
        tx -> {
          Lookup place = VfsRules.place(tx, parent, name, Mode.SHARED);
          Inode made = VfsRules.create(tx, place, kind, mode, user);
          made.device = device;
          return entry(tx, parent, name, made, false);
        });
  }

  public VfsCall<Entry> symlink(long parent, String name, String target, User user) {
    return run(
        name,
        tx -> {
          NameRules.requireTarget(target);
          Lookup place = VfsRules.place(tx, parent, name, Mode.SHARED);
          Inode link = VfsRules.create(tx, place, FileKind.SYMLINK, 0777, user);
          NameRules.pointTo(link, target);
          return entry(tx, parent, name, link, false);
        });
  }

  public VfsCall<String> readLink(long node) {
    return run("readlink", tx -> NodeId.resolve(tx, node, Mode.SHARED).target);
  }

  public VfsCall<Entry> link(long parent, String name, long node) {
    return run(
        name,
        tx -> {
          Lookup place = VfsRules.place(tx, parent, name, Mode.SHARED);
          Inode file = VfsRules.link(tx, place, NodeId.resolve(tx, node, Mode.EXCLUSIVE));
          return entry(tx, parent, name, file, false);
        });
  }

  /** Does {@code rmdir} or {@code unlink}. */
  public VfsCall<Void> remove(long parent, String name, boolean directory) {
    return change(
        name,
        tx -> {
          Lookup place = VfsRules.place(tx, parent, name, Mode.EXCLUSIVE);
          VfsRules.remove(tx, place, directory);
          tx.onCommit(() -> kernel.names.remove(parent, name));
        });
  }

  public VfsCall<Void> rename(
      long parent, String name, long newParent, String newName, boolean replace) {
    return change(
        name,
        tx -> {
          Lookup source = VfsRules.place(tx, parent, name, Mode.EXCLUSIVE);
          Lookup target = VfsRules.place(tx, newParent, newName, Mode.EXCLUSIVE);
          long moved = NodeId.of(source.existing());
          if (source.inode().isDirectory()) {
            parents.requireOutside(tx, moved, parent, newParent);
          }
          NameRules.rename(tx, source, replace ? target : target.absent(), replace);
          tx.onCommit(() -> parents.onMoved(moved, newParent, newName));
          tx.onCommit(() -> kernel.names.move(parent, name, newParent, newName));
        });
  }

  /** The first entries are those after offset 0. */
  public VfsCall<List<Listed>> list(long node, long offset) {
    return run(
        "list",
        tx ->
            VfsRules.list(
                tx, NodeId.resolve(tx, node, Mode.SHARED), parents.lastKnown(node), offset));
  }

  public VfsCall<Created> create(
      long parent, String name, Set<OpenFlag> flags, int mode, User user) {
    return run(
        name,
        tx -> {
          Lookup place = VfsRules.place(tx, parent, name, Mode.SHARED);
          boolean isNew = place.inode() == null || flags.contains(OpenFlag.CREATE_NEW);
          Inode file =
              isNew
                  ? VfsRules.create(tx, place, FileKind.FILE, mode, user)
                  : truncated(tx, VfsRules.openedInstead(place, user), flags);
          tx.onCommit(() -> lastCreatedIn = parent);
          return new Created(entry(tx, parent, name, file, false), opened(tx, name, file, flags));
        });
  }

  /** Opens a file or a directory. */
  public VfsCall<OpenFile> open(long node, Set<OpenFlag> flags, boolean dropsPrivileges) {
    return run(
            "open",
            tx -> {
              Inode file = truncated(tx, NodeId.resolve(tx, node, Mode.SHARED), flags);
              if (file.kind == FileKind.SYMLINK) {
                throw Reason.LOOP.at("open");
              }
              dropPrivileges(tx, file, dropsPrivileges);
              return opened(tx, "inode " + file.number(), file, flags);
            })
        .repeatIfBusy(MAPPED_TICKS);
  }

  /** The buffer is asked for and filled just before the reply, so all reads can share one. */
  public VfsCall<Void> read(OpenFile file, long position, Supplier<ByteBuffer> into) {
    return change(
        file.path,
        tx -> {
          FileRules.read(tx, file, position, into.get());
          kernel.sizes.refresh(tx, tx.inode(file, Mode.SHARED));
        });
  }

  /** As {@link #read}, for a mapping. */
  public VfsCall<Void> readPages(OpenFile file, long position, Supplier<ByteBuffer> into) {
    return change(
        file.path,
        tx -> {
          kernel.sizes.refresh(tx, kernel.mappings.toRead(tx, file));
          FileRules.read(tx, file, position, into.get());
        });
  }

  /** As {@link #write}, for a mapping. That never extends a file, whatever size the kernel has. */
  public VfsCall<Long> writePages(OpenFile file, long position, ByteBuffer source) {
    return run(
            file.path,
            tx -> {
              Inode inode = kernel.mappings.toWrite(tx, file, position, source);
              locks.onPagesWritten(tx, file, inode);
              int count = (int) Math.max(0, Math.min(source.remaining(), inode.size - position));
              return FileRules.write(tx, file, position, source.slice(source.position(), count));
            })
        .outlastOutages(); // the kernel never sends a page again
  }

  private VfsCall<Void> pagesRecalled(long node) {
    return call(
        "recall",
        (mount, call) -> {
          kernel.mappings.onRecalled(node);
          if (mount instanceof LiveMount live) {
            live.losses.savePages(NodeId.lock(node));
          }
          mount.clerk.onUnmapped(NodeId.lock(node));
          call.succeed(null);
        });
  }

  /** Whether {@link #refreshSizes} has work. Only for the receiver of a call's result. */
  public boolean doubtsSizes() {
    return kernel.sizes.anyDoubted();
  }

  /** Tells the kernel of the open files that other workstations have extended. */
  public VfsCall<Void> refreshSizes() {
    return call("sizes", (mount, call) -> kernel.sizes.refreshAll(mount, () -> call.succeed(null)));
  }

  /** Without a position it appends. It tells where the bytes end. */
  public VfsCall<Long> write(
      OpenFile file, OptionalLong position, ByteBuffer source, boolean dropsPrivileges) {
    return run(
        file.path,
        tx -> {
          Inode inode = tx.inode(file, Mode.EXCLUSIVE);
          dropPrivileges(tx, inode, dropsPrivileges);
          return FileRules.write(tx, file, position.orElse(inode.size), source);
        });
  }

  /** Syncing the root syncs everything, since Linux keeps {@code sync(2)} from FUSE. */
  public VfsCall<Void> sync(OpenFile file) {
    Optional<OpenFile> only = file.inode == ROOT ? Optional.empty() : Optional.of(file);
    return sync(file, (mount, call) -> mount.sync(call, only));
  }

  /** Writes as much as {@link #sync(OpenFile)}, but spares the program the losses of others. */
  public VfsCall<Void> sync(OpenFile folder, Program by) {
    return sync(folder, (mount, call) -> mount.syncFolder(call, folder, by));
  }

  private VfsCall<Void> sync(OpenFile file, BiConsumer<Mount, Call<Void>> write) {
    return call(
        file.path,
        (mount, call) -> {
          Runnable sync =
              () -> {
                if (file.mount.equals(mount) && !file.closed) {
                  write.accept(mount, call);
                } else {
                  call.fail(Reason.LEASE_LOST);
                }
              };
          Runnable whenUsable = () -> mount.whenUsable(call, sync);
          if (file.inode == ROOT) {
            kernel.afterChangedPages(call, whenUsable);
          } else {
            whenUsable.run();
          }
        });
  }

  /** Makes all changes durable, and leaves the news of lost ones for a program's sync. */
  public VfsCall<Void> writeChanges() {
    return call("changes", (mount, call) -> mount.whenUsable(call, () -> mount.writeChanges(call)));
  }

  /** Ends when the workstation has the pages that programs have changed in their mappings. */
  public VfsCall<Void> takeChangedPages() {
    return call(
        "mapped files", (mount, call) -> kernel.afterChangedPages(call, () -> call.succeed(null)));
  }

  /** A process closes a descriptor, and so loses its locks of {@code fcntl} on the file. */
  public VfsCall<Void> flush(OpenFile file, long owner) {
    return call(
        file.path,
        (mount, call) ->
            locks.releaseOwner(
                mount,
                file,
                owner,
                () -> {
                  if (file.writes && !file.mount.equals(mount)) {
                    call.fail(Reason.LEASE_LOST);
                  } else {
                    mount.onClose(file, call);
                  }
                }));
  }

  /** Closes the file, and ends the locks that were taken through it. */
  public VfsCall<Void> release(OpenFile file) {
    return call(
        file.path,
        (mount, call) -> {
          kernel.onReleased(file);
          locks.releaseFile(mount, file, () -> mount.close(file, call));
        });
  }

  /** Finds a lock that is in the way of this one. */
  public VfsCall<Optional<ByteLock>> testLock(OpenFile file, ByteLock lock) {
    return run(file.path, tx -> locks.conflict(tx, file, lock));
  }

  /** False if another owner is in the way. A call that waits for one has no time limit. */
  public VfsCall<Boolean> setLock(OpenFile file, ByteLock lock, boolean waits) {
    return run(file.path, tx -> locks.set(tx, file, lock))
        .repeatWhile(granted -> waits && !granted, mount -> locks.mayHaveChanged(mount, file));
  }

  /** Closed files count. For an absolute path {@code umount} asks for this, and runs no helper. */
  public VfsCall<Usage> usage() {
    return call(
        "statfs",
        (mount, call) ->
            mount.whenUsable(
                call, () -> mount.afterClosedFiles(call, () -> mount.petal.usage(call::succeed))));
  }

  private OpenFile opened(Transaction tx, String path, Inode file, Set<OpenFlag> flags) {
    OpenFile open = tx.open(path, file, flags);
    if (open.writes || flags.contains(OpenFlag.TRUNCATE)) {
      VfsRules.requireNotMapped(tx, file);
    }
    tx.onCommit(() -> kernel.onOpened(open, file));
    return open;
  }

  private static Inode truncated(Transaction tx, Inode file, Set<OpenFlag> flags) {
    if (!flags.contains(OpenFlag.TRUNCATE)) {
      return file;
    }
    VfsRules.truncate(tx, file, 0);
    return tx.edit(file);
  }

  private void dropPrivileges(Transaction tx, Inode file, boolean asked) {
    if (asked && VfsRules.privileges(file) != 0) {
      tx.edit(file).mode &= ~VfsRules.privileges(file);
      tx.onCommit(() -> kernel.invalidate(file.block));
    }
  }

  /**
   * The kernel orders only the replies of lookups and stats with invalidations, so no others are
   * cacheable.
   */
  private Entry attributes(Transaction tx, Inode inode, boolean cacheable) {
    tx.onCommit(() -> specials.onSent(inode));
    return new Entry(
        NodeId.of(inode), inode.status(), kernel.attributeNanos(tx, inode, cacheable), 0);
  }

  private Entry entry(Transaction tx, long parent, String name, Inode child, boolean cacheable) {
    long node = NodeId.of(child);
    tx.onCommit(() -> specials.onSent(child));
    if (child.isDirectory()) {
      tx.onCommit(() -> parents.onLookup(node, parent, name));
    }
    return new Entry(
        node,
        child.status(),
        kernel.attributeNanos(tx, child, cacheable),
        kernel.nameNanos(tx, parent, name, child));
  }

  VfsCall<Void> change(String subject, Consumer<Transaction> work) {
    return run(subject, Operation.of(work));
  }

  <T> VfsCall<T> run(String subject, Operation<T> operation) {
    return call(subject, operation::execute);
  }

  private <T> VfsCall<T> call(String subject, BiConsumer<Mount, Call<T>> work) {
    return new VfsCall<>(client, kernel, subject, work);
  }
}
