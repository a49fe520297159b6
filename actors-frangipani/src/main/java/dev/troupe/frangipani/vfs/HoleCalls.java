package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.HoleRules;
import dev.troupe.frangipani.workstation.Operation;
import dev.troupe.frangipani.workstation.VfsCall;
import java.util.concurrent.atomic.AtomicLong;

/** The calls of a {@link Vfs} on the holes of open files. */
public record HoleCalls(Vfs vfs) {
  /** Finds the next data, or the next hole. */
  public VfsCall<Long> seek(OpenFile file, long from, boolean data) {
    return vfs.run(file.path, tx -> HoleRules.seek(tx, file, from, data));
  }

  /** Checks that the bytes before {@code to} have space, and lets the file grow to there. */
  public VfsCall<Void> allocate(OpenFile file, long from, long to, boolean keepSize) {
    return vfs.change(file.path, tx -> HoleRules.allocate(tx, file, from, to, keepSize));
  }

  /** Turns the bytes before {@code to} into zeros. A long range takes several transactions. */
  public VfsCall<Long> punch(OpenFile file, long from, long to, boolean keepSize) {
    AtomicLong done = new AtomicLong(from);
    Operation<Long> step =
        tx -> {
          if (!keepSize) {
            FileRules.requireFit(file, to);
          }
          long next = HoleRules.punch(tx, file, done.get(), to);
          if (!keepSize && next == to && tx.inode(file, Mode.EXCLUSIVE).size < to) {
            FileRules.resize(tx, file, to, true);
          }
          tx.onCommit(() -> done.set(next));
          return next;
        };
    return vfs.run(file.path, step).repeatWhile(next -> next < to, mount -> () -> true);
  }
}
