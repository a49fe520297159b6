package dev.troupe.frangipani;

import dev.troupe.frangipani.FileSystemModel.Append;
import dev.troupe.frangipani.FileSystemModel.Chown;
import dev.troupe.frangipani.FileSystemModel.Delete;
import dev.troupe.frangipani.FileSystemModel.Input;
import dev.troupe.frangipani.FileSystemModel.Label;
import dev.troupe.frangipani.FileSystemModel.Link;
import dev.troupe.frangipani.FileSystemModel.Load;
import dev.troupe.frangipani.FileSystemModel.Make;
import dev.troupe.frangipani.FileSystemModel.Names;
import dev.troupe.frangipani.FileSystemModel.Open;
import dev.troupe.frangipani.FileSystemModel.Punch;
import dev.troupe.frangipani.FileSystemModel.Query;
import dev.troupe.frangipani.FileSystemModel.Rename;
import dev.troupe.frangipani.FileSystemModel.Resize;
import dev.troupe.frangipani.FileSystemModel.Stat;
import dev.troupe.frangipani.FileSystemModel.Status;
import dev.troupe.frangipani.FileSystemModel.Store;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.vfs.SpecialCalls;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.HoleRules;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.NameRules;
import dev.troupe.frangipani.workstation.Transaction;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/**
 * A program with one open file, which turns the model's inputs into calls below one top directory.
 */
final class SimUser {
  /**
   * Where the cells are: two in a block, so that a cut may fall between them, and in two extents.
   */
  static final List<Long> OFFSETS = List.of(0L, 8L, 1L << 16, (1L << 16) + 8, 17L << 16);

  static final String LATIN_1 = NameBytes.decode(new byte[] {(byte) 0xE9});
  static final List<String> PATHS = List.of("/a", "/b", "/d", "/d/a", "/d/" + LATIN_1, "/a/a");
  private static final String LABEL = "user.label";

  boolean busy;
  private String top = "";
  private OpenFile file;
  private int tag;

  /** The tag of its open file below that top. */
  OptionalInt tagIn(String directory) {
    return file != null && top.equals(directory) ? OptionalInt.of(tag) : OptionalInt.empty();
  }

  void forgetFile() {
    file = null;
  }

  CompletionStage<Object> perform(FrangipaniClient fs, String in, Input input) {
    return input instanceof Query
        ? ask(fs, in, input)
        : change(fs, in, input).thenApply(done -> FileSystemModel.OK);
  }

  private CompletionStage<?> change(FrangipaniClient fs, String in, Input input) {
    if (input instanceof Make link && link.tag() < 0) {
      return fs.symlink(in + link.path(), "/".repeat(-link.tag() - 1) + "x");
    } else if (input instanceof Make fifo && fifo.tag() >= FileSystemModel.FIFO) {
      int mode = modeOf(fifo.tag() - FileSystemModel.FIFO);
      return new SpecialCalls(fs).mknod(in + fifo.path(), FileKind.FIFO, mode, 0);
    } else if (input instanceof Make make) {
      return make.tag() == FileSystemModel.DIRECTORY
          ? fs.mkdir(in + make.path(), modeOf(make.tag()))
          : fs.open(
                  in + make.path(),
                  EnumSet.of(OpenFlag.CREATE_NEW, OpenFlag.READ, OpenFlag.WRITE),
                  modeOf(make.tag()))
              .thenApply(made -> keep(fs, in, made, make.tag()));
    } else if (input instanceof Link link) {
      return fs.link(in + link.path(), in + link.existing());
    } else if (input instanceof Delete delete) {
      return fs.delete(in + delete.path());
    } else if (input instanceof Rename rename) {
      return fs.rename(in + rename.from(), in + rename.to(), true);
    } else if (input instanceof Store store) {
      return fs.write(
          file, store.offset(), ByteBuffer.allocate(Long.BYTES).putLong(0, store.value()));
    } else if (input instanceof Append append) {
      return fs.append(file, ByteBuffer.allocate(Long.BYTES).putLong(0, append.value()));
    } else if (input instanceof Chown chown) {
      return fs.setAttributes(file, Attributes.ofOwner(chown.owner(), null));
    } else if (input instanceof Punch punch) {
      OpenFile open = file;
      return fs.run(
          in, tx -> HoleRules.punch(tx, open, punch.offset(), punch.offset() + punch.bytes()));
    } else if (input instanceof Label label) {
      OpenFile open = file;
      ByteString value = ByteString.fromString(Integer.toString(label.label()));
      return fs.change(
          in, tx -> NameRules.setXattr(tx, tx.inode(open, Mode.EXCLUSIVE), LABEL, value));
    }
    return fs.truncate(file, ((Resize) input).size(), true);
  }

  private CompletionStage<Object> ask(FrangipaniClient fs, String in, Input input) {
    if (input instanceof Open open) {
      return fs.open(in + open.path(), EnumSet.of(OpenFlag.READ, OpenFlag.WRITE), 0)
          .thenCompose(
              opened -> fs.stat(opened).thenApply(status -> keep(fs, in, opened, tagOf(status))));
    } else if (input instanceof Stat stat) {
      String path = in + stat.path();
      return fs.run(path, tx -> statusOf(Lookup.ofFile(tx, path, false, Mode.SHARED).existing()));
    } else if (input instanceof Names names) {
      return fs.list(in + names.path(), 0)
          .thenApply(page -> page.entries().stream().map(DirectoryEntry::name).sorted().toList());
    }
    ByteBuffer cell = ByteBuffer.allocate(Long.BYTES);
    Load load = (Load) input;
    OpenFile open = file;
    return fs.run(
            in,
            tx ->
                load.skipsHoles() && isInHole(tx, open, load.offset())
                    ? 0
                    : FileRules.read(tx, open, load.offset(), cell))
        .thenApply(count -> count < 0 ? Optional.empty() : Optional.of(cell.getLong(0)));
  }

  private static boolean isInHole(Transaction tx, OpenFile open, long offset) {
    return offset < tx.inode(open, Mode.SHARED).size
        && HoleRules.seek(tx, open, offset, false) == offset;
  }

  private static Status statusOf(Inode inode) {
    ByteString label = inode.xattrs.byName().getOrDefault(LABEL, ByteString.fromString("0"));
    return new Status(
        tagOf(inode.status()),
        inode.links,
        inode.size,
        inode.uid,
        Integer.parseInt(label.utf8String()));
  }

  private int keep(FrangipaniClient fs, String in, OpenFile opened, int itsTag) {
    if (file != null) {
      fs.close(file);
    }
    top = in;
    file = opened;
    tag = itsTag;
    return tag;
  }

  /** The tag is in the nine bits that are not the owner's. */
  private static int modeOf(int tag) {
    return 0700 | (tag & 077) | ((tag >> 6) << 9);
  }

  private static int tagOf(FileStatus status) {
    int first = status.kind() == FileKind.FIFO ? FileSystemModel.FIFO : 0;
    return status.kind() == FileKind.SYMLINK
        ? (int) -status.size()
        : first + ((status.mode() & 077) | ((status.mode() >> 9) << 6));
  }
}
