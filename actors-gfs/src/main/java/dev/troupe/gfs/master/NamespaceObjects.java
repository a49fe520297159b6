package dev.troupe.gfs.master;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.master.metadata.AppendRules;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.LazyIterators;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.objects.ObjectNames;
import java.util.Iterator;
import java.util.Optional;

/** Shows a {@link Namespace} to the rules for objects. */
record NamespaceObjects(Namespace names) implements ObjectNames {
  @Override
  public long find(String path) {
    return id(names.entry(NamespacePath.of(path)));
  }

  @Override
  public long child(long folder, String name) {
    return id(names.child(-folder, name));
  }

  private static long id(Entry entry) {
    return entry == null ? NONE : entry.id();
  }

  @Override
  public Iterator<Child> children(long folder, String from) {
    return LazyIterators.map(
        names.children(-folder, from).iterator(),
        child -> new Child(child.name(), child.entry().id()));
  }

  @Override
  public FileStatus status(long id, String path) {
    return id < 0 ? names.folder(-id).status(path) : names.file(id).row().status(path);
  }

  @Override
  public Optional<FileStatus> namedFile(long id) {
    return Optional.ofNullable(names.file(id)).filter(AppendRules::hasPath).map(FileEntry::status);
  }

  @Override
  public byte[] metadata(long id) {
    return names.metadata(id);
  }
}
