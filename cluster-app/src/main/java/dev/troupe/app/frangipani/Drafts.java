package dev.troupe.app.frangipani;

import dev.troupe.app.DraftNames;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.function.IOFunction;

/** The files that a copy writes beside their targets. A failure or Ctrl-C deletes them. */
final class Drafts implements AutoCloseable {

  private final Map<Path, Path> byTarget = new HashMap<>();
  private boolean closed;

  /**
   * Begins a draft.
   *
   * @param maker makes a file or a link
   */
  synchronized <T> T begin(Path target, IOFunction<Path, T> maker) throws IOException {
    requireOpen();
    Path draft = DraftNames.newDraft(target);
    T made = maker.apply(draft);
    byTarget.put(target, draft);
    return made;
  }

  /** With the bits that the umask has taken from the new file. */
  synchronized void takeModeOf(Path target) throws IOException {
    requireOpen();
    Path draft = byTarget.get(target);
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(target);
    if (!mode.equals(Files.getPosixFilePermissions(draft))) { // some disks refuse any chmod
      Files.setPosixFilePermissions(draft, mode);
    }
  }

  /** Gives the draft the target's name in one step. */
  synchronized void publish(Path target, boolean replace) throws IOException {
    requireOpen();
    FileTrees.rename(byTarget.get(target), target, replace);
    byTarget.remove(target);
  }

  /** Stops at the first failure: without a cluster each deletion would wait for its time limit. */
  synchronized void discard() throws IOException {
    for (Iterator<Path> drafts = byTarget.values().iterator(); drafts.hasNext(); drafts.remove()) {
      Files.deleteIfExists(drafts.next());
    }
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new InterruptedIOException("interrupted");
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    try {
      discard();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
