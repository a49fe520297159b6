package dev.troupe.mapreduce.task.child;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Where a node waits for one child JVM: a Unix domain socket in a folder that only the node's user
 * may enter. Both are deleted when the child has connected.
 */
public final class ChildSocket {

  private final Path path;
  private final ServerSocketChannel server;

  private ChildSocket(Path path, ServerSocketChannel server) {
    this.path = path;
    this.server = server;
  }

  /**
   * Listens in this folder if it can. A socket's path has about 100 bytes at most, and some file
   * systems have no sockets.
   */
  public static ChildSocket open(Path folder) throws IOException {
    IOException failure = new IOException("no folder takes a Unix domain socket");
    for (Path place :
        List.of(folder, Path.of(System.getProperty("java.io.tmpdir")), Path.of("/tmp"))) {
      try {
        return openIn(place.toAbsolutePath());
      } catch (IOException e) {
        failure = new IOException(failure.getMessage() + "; " + place + ": " + e, e);
      }
    }
    throw failure;
  }

  private static ChildSocket openIn(Path place) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    Path own = null;
    try {
      own = Files.createTempDirectory(place, "troupe-"); // with mode 700
      Path path = own.resolve("socket");
      return new ChildSocket(path, server.bind(UnixDomainSocketAddress.of(path)));
    } catch (IOException e) {
      server.close();
      if (own != null) {
        Folders.delete(own);
      }
      throw e;
    }
  }

  public Path path() {
    return path;
  }

  /** Waits for the child; fails when this is closed. */
  public SocketChannel accept() throws IOException {
    try {
      return server.accept();
    } finally {
      close();
    }
  }

  public synchronized void close() {
    try {
      server.close();
      Folders.delete(path.getParent());
    } catch (IOException e) {
      // An empty folder stays, which harms nobody.
    }
  }
}
