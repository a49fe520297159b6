package dev.troupe.aurora.scratch;

import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;

/** Holds a node's temporary files to its disk budget. Any thread may call. */
public final class ScratchDisk {
  /** The name of its account and of its folder. */
  public static final String NAME = "aurora-scratch";

  private final Path folder;
  private final AtomicLong used = new AtomicLong();
  private final DiskAccount account;

  /** Creates the folder only when a file needs it. */
  public ScratchDisk(DiskBudget budget, Path folder) {
    this.folder = folder;
    this.account = budget.forScratch(NAME, folder, used::get);
  }

  synchronized boolean reserve(long bytes) {
    boolean fits = account.recount() >= bytes;
    used.addAndGet(fits ? bytes : 0);
    return fits;
  }

  void release(long bytes) {
    used.addAndGet(-bytes);
  }

  String limit() {
    return account.limit();
  }

  /** The file loses its name at once, so a crash leaves nothing behind. */
  FileChannel open() throws IOException {
    Path file = Files.createTempFile(Files.createDirectories(folder), "", "");
    return FileChannel.open(
        file,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }
}
