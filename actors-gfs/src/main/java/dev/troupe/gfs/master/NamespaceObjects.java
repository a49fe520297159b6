package dev.troupe.gfs.master;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.master.metadata.AppendRules;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.objects.ObjectNames;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Shows a {@link Namespace} to the rules for objects. A folder that is not {@code open} seems
 * empty.
 */
record NamespaceObjects(Namespace names, LongPredicate open) implements ObjectNames {

  NamespaceObjects(Namespace names) {
    this(names, folder -> true);
  }

  @Override
  public long find(String path) {
    return id(names.entry(NamespacePath.of(path)));
  }

  @Override
  public long child(long folder, String name) {
    return open.test(-folder) ? id(names.child(-folder, name)) : NONE;
  }

  private static long id(Entry entry) {
    return entry == null ? NONE : entry.id();
  }

  @Override
  public Iterator<Child> children(long folder, String from) {
    return LazyIterators.map(
        open.test(-folder)
            ? names.children(-folder, from).iterator()
            : Collections.<Namespace.Child>emptyIterator(),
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
