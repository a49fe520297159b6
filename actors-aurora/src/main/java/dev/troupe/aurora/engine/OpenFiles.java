package dev.troupe.aurora.engine;

import dev.troupe.aurora.scratch.Scratch;
import dev.troupe.aurora.scratch.ScratchFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files that one instance of SQLite has open, by their descriptors. */
final class OpenFiles {
  /** The first descriptor behind those with a fixed meaning. */
  static final int FIRST = 5;

  /** An open file and its position. */
  static final class Handle {
    final DatabaseFile file;
    long position;

    private Handle(DatabaseFile file) {
      this.file = file;
    }
  }

  private record Temporary(ScratchFile content) implements DatabaseFile {
    @Override
    public long size() {
      return content.size();
    }

    @Override
    public void read(long position, byte[] into, int length) {
      content.read(position, into, length);
    }

    @Override
    public void write(long position, byte[] bytes) {
      content.write(position, bytes);
    }

    @Override
    public void truncate(long size) {
      content.truncate(size);
    }
  }

  private final Map<Integer, Handle> handles = new HashMap<>();
  private final Scratch scratch;

  OpenFiles(Scratch scratch) {
    this.scratch = scratch;
  }

  int open(DatabaseFile file) {
    int descriptor = FIRST;
    while (handles.containsKey(descriptor)) {
      descriptor++;
    }
    handles.put(descriptor, new Handle(file));
    return descriptor;
  }

  /** Opens an empty file without a name, which ends with its descriptor. */
  int openTemporary() {
    return open(new Temporary(new ScratchFile(scratch)));
  }

  Handle get(long descriptor) {
    return handles.get((int) descriptor);
  }

  void close(int descriptor) {
    Handle closed = handles.remove(descriptor);
    if (closed != null && closed.file instanceof Temporary temporary) {
      temporary.content().clear();
    }
  }

  void closeAll() {
    List.copyOf(handles.keySet()).forEach(this::close);
  }
}
