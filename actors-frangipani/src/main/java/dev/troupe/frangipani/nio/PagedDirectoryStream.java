package dev.troupe.frangipani.nio;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.DirectoryHandle;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.Listing;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/** Holds one page of a directory at a time. */
final class PagedDirectoryStream implements DirectoryStream<Path> {
  private final FrangipaniPath directory;
  private final DirectoryHandle handle;
  private final Filter<? super Path> filter;
  private final AtomicBoolean iterated = new AtomicBoolean();
  private Iterator<DirectoryEntry> page;
  private OptionalLong cursor;
  private volatile boolean closed;

  private PagedDirectoryStream(
      FrangipaniPath directory, DirectoryHandle handle, Filter<? super Path> filter) {
    this.directory = directory;
    this.handle = handle;
    this.filter = Objects.requireNonNull(filter);
  }

  static DirectoryStream<Path> open(FrangipaniPath directory, Filter<? super Path> filter)
      throws IOException {
    try {
      DirectoryHandle handle = directory.call(client -> client.openDirectory(directory.absolute()));
      PagedDirectoryStream stream = new PagedDirectoryStream(directory, handle, filter);
      stream.load(0);
      return directory.getFileSystem().track(stream);
    } catch (FileSystemException e) {
      throw Failures.is(e, Reason.NOT_DIRECTORY) ? new NotDirectoryException(e.getFile()) : e;
    }
  }

  private void load(long at) throws IOException {
    Listing listing = directory.call(client -> client.list(handle, at));
    page = listing.entries().iterator();
    cursor = listing.next();
  }

  /** Null after the last. */
  private Path nextAccepted() throws IOException {
    while (!closed && (page.hasNext() || cursor.isPresent())) {
      if (!page.hasNext()) {
        load(cursor.getAsLong());
        continue;
      }
      Path entry = directory.resolve(page.next().name());
      if (filter.accept(entry)) {
        return entry;
      }
    }
    return null;
  }

  @Override
  public Iterator<Path> iterator() {
    if (closed || iterated.getAndSet(true)) {
      throw new IllegalStateException("a directory stream has one iterator, while it is open");
    }
    return new Entries();
  }

  @Override
  public void close() {
    closed = true;
    directory.getFileSystem().forget(this);
  }

  private final class Entries implements Iterator<Path> {
    private Path ahead;

    @Override
    public synchronized boolean hasNext() {
      try {
        if (ahead == null) {
          ahead = nextAccepted();
        }
        return ahead != null;
      } catch (IOException e) {
        throw new DirectoryIteratorException(e);
      }
    }

    @Override
    public synchronized Path next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      Path entry = ahead;
      ahead = null;
      return entry;
    }
  }
}
