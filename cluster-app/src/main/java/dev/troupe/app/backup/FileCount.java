package dev.troupe.app.backup;

import dev.troupe.app.Screen;
import dev.troupe.app.backup.Entry.Kind;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the files of one run, and shows its progress. */
final class FileCount {
  private final Screen screen;
  private final AtomicLong files = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong copied = new AtomicLong();

  FileCount(Screen screen) {
    this.screen = screen;
  }

  void add(Entry entry) {
    files.addAndGet(entry.kind() == Kind.FOLDER ? 0 : 1);
    bytes.addAndGet(entry.length());
    copied(0);
  }

  void copied(long more) {
    String text =
        String.format(
            Locale.ROOT,
            "%,d files, %,d MB copied",
            files.get(),
            copied.addAndGet(more) / 1_000_000);
    screen.progress(text, text);
  }

  Report report(Instant taken, long lacking) {
    screen.clear();
    return new Report(taken, files.get(), bytes.get(), copied.get(), lacking);
  }
}
