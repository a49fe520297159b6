package dev.troupe.frangipani.nio;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Usage;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;

/** The space on Petal, in bytes of one copy. Each question goes to the servers. */
final class PetalFileStore extends FileStore {
  private final FrangipaniFileSystem fileSystem;

  PetalFileStore(FrangipaniFileSystem fileSystem) {
    this.fileSystem = fileSystem;
  }

  @Override
  public String name() {
    return fileSystem.authority();
  }

  @Override
  public String type() {
    return FrangipaniFileSystemProvider.SCHEME;
  }

  @Override
  public boolean isReadOnly() {
    return fileSystem.isReadOnly();
  }

  @Override
  public long getTotalSpace() throws IOException {
    Usage usage = fileSystem.root().call(FrangipaniClient::usage);
    return usage.used() + usage.available();
  }

  @Override
  public long getUsableSpace() throws IOException {
    return fileSystem.root().call(FrangipaniClient::usage).available();
  }

  @Override
  public long getUnallocatedSpace() throws IOException {
    return getUsableSpace();
  }

  @Override
  public long getBlockSize() {
    return Blocks.SIZE;
  }

  @Override
  public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
    return InodeView.NAMES.containsKey(type);
  }

  @Override
  public boolean supportsFileAttributeView(String name) {
    return NamedAttributes.views().contains(name);
  }

  @Override
  public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
    return null;
  }

  @Override
  public Object getAttribute(String name) throws IOException {
    return switch (name) {
      case "totalSpace" -> getTotalSpace();
      case "usableSpace", "unallocatedSpace" -> getUsableSpace();
      default -> throw new UnsupportedOperationException("there is no attribute '" + name + "'");
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PetalFileStore that && fileSystem.equals(that.fileSystem);
  }

  @Override
  public int hashCode() {
    return fileSystem.hashCode();
  }

  @Override
  public String toString() {
    return fileSystem.toString();
  }
}
