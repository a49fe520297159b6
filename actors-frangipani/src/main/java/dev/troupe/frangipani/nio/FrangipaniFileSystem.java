package dev.troupe.frangipani.nio;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.net.users.Login;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.annotation.InternalApi;

/** One workstation as a {@link FileSystem}, for any thread. */
public final class FrangipaniFileSystem extends FileSystem {
  private final FileSystemProvider provider;
  private final String authority;
  private final FrangipaniClient client;
  private final Runnable afterUnmount;
  private final FrangipaniPath root = FrangipaniPath.parse(this, "/");
  private final FileLocks locks = new FileLocks();
  private final Set<Closeable> resources = ConcurrentHashMap.newKeySet();
  private volatile boolean open = true;

  FrangipaniFileSystem(
      FileSystemProvider provider,
      String authority,
      FrangipaniClient client,
      Runnable afterUnmount) {
    this.provider = provider;
    this.authority = authority;
    this.client = Objects.requireNonNull(client);
    this.afterUnmount = afterUnmount;
  }

  /**
   * Over a workstation in an actor system of the caller's, who closes the file system before that
   * system ends. The URIs of its paths mean something in this JVM only.
   */
  public static FrangipaniFileSystem over(FrangipaniClient client) {
    return Mounts.over(client);
  }

  /** A view within a user's rights. Do not close it: it shares the workstation. */
  @InternalApi
  public FrangipaniFileSystem confinedTo(Login user) {
    return new FrangipaniFileSystem(provider, authority, client.confinedTo(user), () -> {});
  }

  /** For what {@code java.nio.file} has no words for: snapshots, a sync of everything, status. */
  public FrangipaniClient client() {
    return client;
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  /**
   * Closes channels, directory streams and watch services, writes all changes, and unmounts.
   *
   * @throws IOException if changes were lost
   */
  @Override
  public synchronized void close() throws IOException {
    if (!open) {
      return;
    }
    open = false;
    try {
      for (Closeable resource : resources) {
        resource.close();
      }
      client.await(FrangipaniClient::unmount);
    } catch (FrangipaniException e) {
      throw Failures.of(e, root, null);
    } finally {
      Mounts.forget(this);
      afterUnmount.run();
    }
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isReadOnly() {
    return client.isReadOnly();
  }

  @Override
  public String getSeparator() {
    return "/";
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return List.of(root);
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return List.of(new PetalFileStore(this));
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return NamedAttributes.views();
  }

  @Override
  public Path getPath(String first, String... more) {
    StringBuilder text = new StringBuilder(first);
    for (String part : more) {
      text.append(text.isEmpty() ? "" : "/").append(Objects.requireNonNull(part));
    }
    return FrangipaniPath.parse(this, text.toString());
  }

  /** The matchers of the JDK on Unix look only at the text of a path. */
  @Override
  public PathMatcher getPathMatcher(String syntaxAndPattern) {
    return FileSystems.getDefault().getPathMatcher(syntaxAndPattern);
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    return Principals.INSTANCE;
  }

  @Override
  public WatchService newWatchService() {
    requireOpen();
    return track(new PollingWatchService(this));
  }

  @Override
  public String toString() {
    return FrangipaniFileSystemProvider.SCHEME + "://" + authority;
  }

  String authority() {
    return authority;
  }

  FrangipaniPath root() {
    return root;
  }

  FileLocks locks() {
    return locks;
  }

  void requireOpen() {
    if (!open) {
      throw new ClosedFileSystemException();
    }
  }

  /** Closes the resource with the file system. */
  <T extends Closeable> T track(T resource) {
    resources.add(resource);
    return resource;
  }

  void forget(Closeable resource) {
    resources.remove(resource);
  }

  boolean hasWriters() {
    return resources.stream()
        .anyMatch(resource -> resource instanceof FrangipaniChannel channel && channel.writes());
  }
}
