package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.HoleRules;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.NameRules;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/** A workstation's calls for special files, extended attributes and holes, as copies need them. */
public record SpecialCalls(FrangipaniClient client) {
  /** Makes a FIFO, a socket or a device. */
  public CompletionStage<Void> mknod(String path, FileKind kind, int mode, int device) {
    return client.change(path, tx -> NameRules.mknod(tx, path, kind, mode, device));
  }

  /** Returns the end of the hole at this position, or the position itself if it has data. */
  public CompletionStage<Long> skipHole(OpenFile open, long position) {
    return client.run(open.path, tx -> HoleRules.skipHole(tx, open, position));
  }

  /** Begins to fetch a file's first block. Many such calls at once share their messages. */
  public CompletionStage<Void> readAhead(String path) {
    return client.run(
        path,
        tx -> {
          Inode file = Lookup.ofFile(tx, path, false, Mode.SHARED).existing();
          if (file.kind == FileKind.FILE && file.size > 0) {
            tx.prefetch(Layout.data(file.number(), 0));
          }
          return null;
        });
  }

  /** Returns all extended attributes by their names. */
  public CompletionStage<Map<String, ByteString>> xattrs(String path, boolean followLink) {
    return client.run(
        path, tx -> Lookup.ofFile(tx, path, followLink, Mode.SHARED).existing().xattrs.byName());
  }

  /** Adds or replaces extended attributes. It does not follow a link. */
  public CompletionStage<Void> addXattrs(String path, Map<String, ByteString> more) {
    return client.change(
        path,
        tx -> {
          Inode inode = Lookup.ofFile(tx, path, false, Mode.EXCLUSIVE).existing();
          more.forEach((name, value) -> NameRules.setXattr(tx, inode, name, value));
        });
  }
}
