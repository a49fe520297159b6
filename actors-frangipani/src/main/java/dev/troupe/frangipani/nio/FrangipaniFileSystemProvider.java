package dev.troupe.frangipani.nio;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.frangipani.NameBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.apache.pekko.annotation.InternalApi;

/**
 * Opens {@code frangipani://[SNAPSHOT@]HOST:DATAPORT/path}. The JDK finds it on the class path, and
 * it starts nothing until such a URI is used.
 */
@InternalApi
public final class FrangipaniFileSystemProvider extends FileSystemProvider {
  static final String SCHEME = "frangipani";

  @Override
  public String getScheme() {
    return SCHEME;
  }

  /**
   * Mounts, and waits until the servers have answered.
   *
   * @param env {@code nodes}, {@code snapshot}, {@code tls-cert}, {@code tls-key}, {@code tls-ca},
   *     and settings by their full names
   */
  @Override
  public FrangipaniFileSystem newFileSystem(URI uri, Map<String, ?> env) throws IOException {
    FrangipaniFileSystem mounted = Mounts.mount(MountOptions.of(uri, env));
    try {
      mounted.root().stat(true);
      return mounted;
    } catch (IOException e) {
      try (mounted) {
        throw e;
      }
    }
  }

  @Override
  public FrangipaniFileSystem getFileSystem(URI uri) {
    return Mounts.find(uri).orElseThrow(() -> new FileSystemNotFoundException(uri.toString()));
  }

  /** Mounts if need be; the first use of the path waits for the servers. */
  @Override
  public Path getPath(URI uri) {
    return Mounts.findOrMount(uri).getPath("/", NameBytes.pathOf(uri));
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return FrangipaniChannel.open(FrangipaniPath.from(path), OpenOptions.of(options, attributes));
  }

  @Override
  public InputStream newInputStream(Path path, OpenOption... options) throws IOException {
    OpenOptions wanted = OpenOptions.of(List.of(options));
    if (wanted.writes()) {
      throw new UnsupportedOperationException("an input stream takes neither WRITE nor APPEND");
    }
    return Channels.newInputStream(
        FrangipaniChannel.open(FrangipaniPath.from(path), wanted.uninterruptible()));
  }

  @Override
  public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
    List<OpenOption> all =
        new ArrayList<>(
            options.length == 0 ? List.of(CREATE, TRUNCATE_EXISTING) : List.of(options));
    if (all.contains(READ)) {
      throw new IllegalArgumentException("an output stream does not take READ");
    }
    all.add(WRITE);
    return Channels.newOutputStream(
        FrangipaniChannel.open(FrangipaniPath.from(path), OpenOptions.of(all).uninterruptible()));
  }

  @Override
  public AsynchronousFileChannel newAsynchronousFileChannel(
      Path path,
      Set<? extends OpenOption> options,
      ExecutorService executor,
      FileAttribute<?>... attributes)
      throws IOException {
    OpenOptions wanted = OpenOptions.of(options, attributes);
    if (wanted.appends()) {
      throw new UnsupportedOperationException("an asynchronous channel does not take APPEND");
    }
    return new AsynchronousChannelAdapter(
        FrangipaniChannel.open(FrangipaniPath.from(path), wanted.uninterruptible()), executor);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
    return PagedDirectoryStream.open(FrangipaniPath.from(directory), filter);
  }

  @Override
  public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
    FrangipaniPath path = FrangipaniPath.from(directory);
    int mode = Permissions.initial(0777, attributes);
    path.call(client -> client.mkdir(path.absolute(), mode));
  }

  @Override
  public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes)
      throws IOException {
    if (attributes.length > 0) {
      throw new UnsupportedOperationException("a symbolic link takes no initial attributes");
    }
    FrangipaniPath path = FrangipaniPath.from(link);
    String text = FrangipaniPath.from(target).toString();
    path.call(client -> client.symlink(path.absolute(), text));
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    FrangipaniPath name = FrangipaniPath.from(link);
    FrangipaniPath file = FrangipaniPath.from(existing);
    if (!name.sharesFileSystem(file)) {
      throw new FileSystemException(
          link.toString(), existing.toString(), "Invalid cross-device link");
    }
    file.call(name, client -> client.link(name.absolute(), file.absolute()));
  }

  @Override
  public Path readSymbolicLink(Path link) throws IOException {
    return FrangipaniPath.from(link).readLink();
  }

  @Override
  public void delete(Path file) throws IOException {
    FrangipaniPath path = FrangipaniPath.from(file);
    path.call(client -> client.delete(path.absolute()));
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    new CopyOrMove(FrangipaniPath.from(source), FrangipaniPath.from(target), List.of(options))
        .copy();
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    new CopyOrMove(FrangipaniPath.from(source), FrangipaniPath.from(target), List.of(options))
        .move();
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    FrangipaniPath first = FrangipaniPath.from(one);
    return other.equals(first)
        || (other instanceof FrangipaniPath second
            && first.isSameFile(first.stat(true), second, second.stat(true)));
  }

  @Override
  public boolean isHidden(Path path) {
    Path name = FrangipaniPath.from(path).getFileName();
    return name != null && name.toString().startsWith(".");
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    checkAccess(path);
    return new PetalFileStore(FrangipaniPath.from(path).getFileSystem());
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    int mode = FrangipaniPath.from(path).stat(true).mode();
    for (AccessMode access : modes) {
      if (!Permissions.allows(mode, access)
          || (access == AccessMode.WRITE && path.getFileSystem().isReadOnly())) {
        throw new AccessDeniedException(path.toString());
      }
    }
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    String name = InodeView.NAMES.get(type);
    return name == null ? null : type.cast(InodeView.of(name, path, options));
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    if (!type.isAssignableFrom(PosixFileAttributes.class)) {
      throw new UnsupportedOperationException("there are no " + type.getSimpleName());
    }
    return type.cast(InodeView.of("posix", path, options).readAttributes());
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
      throws IOException {
    return NamedAttributes.parse(attributes).read(InodeView.of("unix", path, options));
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
      throws IOException {
    NamedAttributes.parse(attribute).set(InodeView.of("unix", path, options), value);
  }
}
