package dev.troupe.frangipani.nio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MountTest extends TwoWorkstations {
  @Test
  void aUriMountsOnDemandAndClosingWritesEverything() throws IOException {
    int dataPort = uri(0).getPort();
    Path notes = Path.of(URI.create("frangipani://127.0.0.1:" + dataPort + "/notes.txt"));
    Files.writeString(notes, "seen at once by every workstation");
    assertThat(there.resolve("/notes.txt")).hasContent("seen at once by every workstation");
    Path directory = Path.of(uri(0));
    FileChannel forgotten = FileChannel.open(directory.resolve("file"), CREATE, WRITE);
    try (FileSystem files = FileSystems.getFileSystem(uri(0))) {
      assertThat(files.getPath(here.toString()).toUri()).isEqualTo(uri(0));
      assertThatThrownBy(() -> FileSystems.newFileSystem(uri(0), Map.of()))
          .isInstanceOf(FileSystemAlreadyExistsException.class);
      forgotten.lock();
      forgotten.write(UTF_8.encode("text"));
    }
    assertThat(forgotten.isOpen()).isFalse();
    assertThatThrownBy(() -> Files.size(directory)).isInstanceOf(ClosedFileSystemException.class);
    assertThatThrownBy(() -> FileSystems.getFileSystem(uri(0)))
        .isInstanceOf(FileSystemNotFoundException.class);
    assertThat(there.resolve("file")).hasContent("text");
    try (FileChannel channel = FileChannel.open(there.resolve("file"), WRITE)) {
      assertThat(channel.lock().isValid()).isTrue();
    }
  }

  @Test
  void aSnapshotIsMountedThroughAFurtherNode() throws IOException {
    Path file = Files.writeString(here.resolve("file"), "then");
    FrangipaniPath.from(here).call(client -> client.snapshot("monday"));
    Files.writeString(file, "now");
    try (Socket dead = new Socket();
        FileSystem snapshot =
            FileSystems.newFileSystem(
                uriOf(dead), Map.of("snapshot", "monday", "nodes", uri(1).getAuthority()))) {
      Path old = snapshot.getPath(file.toString());
      assertThat(old.toUri()).hasUserInfo("monday");
      assertThatThrownBy(() -> Files.delete(old)).hasMessageContaining("Read-only file system");
      assertThat(Files.copy(old, file, REPLACE_EXISTING)).hasContent("then");
    }
    assertThatThrownBy(() -> FileSystems.newFileSystem(uri(1), Map.of("snapshot", "never")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("No such snapshot");
  }

  @Test
  void aFileThatIsMovedInIsInPetalBeforeItsSourceIsGone() throws IOException {
    Path source = Files.writeString(local.resolve("file"), "the only copy");
    Map<String, String> lazy = Map.of("troupe.frangipani.workstation.close-behind", "30 s");
    try (FileSystem mover = FileSystems.newFileSystem(uri(0), lazy)) {
      Files.move(source, mover.getPath(here.toString(), "file"));

      // A snapshot has what a crash of that workstation would leave.
      FrangipaniPath.from(here).call(client -> client.snapshot("moved"));
      try (FileSystem crashed = FileSystems.newFileSystem(uri(1), Map.of("snapshot", "moved"))) {
        assertThat(crashed.getPath(here.toString(), "file")).hasContent("the only copy");
      }
    }
  }

  @Test
  void aMountThatFindsNobodySaysWhereItLooked() throws IOException {
    Map<String, String> impatient =
        Map.of(
            "troupe.frangipani.workstation.time-limit",
            "200 ms",
            "troupe.frangipani.lock.lease",
            "100 ms",
            "troupe.frangipani.lock.tick",
            "10 ms");
    try (Socket dead = new Socket()) {
      URI uri = uriOf(dead);
      assertThatThrownBy(() -> FileSystems.newFileSystem(uri, impatient))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(uri.getAuthority());
      assertThatThrownBy(() -> FileSystems.getFileSystem(uri))
          .isInstanceOf(FileSystemNotFoundException.class);
    }
  }

  /** A port that is ours, and takes no connection. */
  private static URI uriOf(Socket socket) throws IOException {
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return URI.create("frangipani://127.0.0.1:" + socket.getLocalPort());
  }

  @Test
  void wrongOptionsAreNamed() {
    assertThatThrownBy(() -> Path.of(URI.create("frangipani:/a")))
        .hasMessageContaining("HOST:DATAPORT");
    Map.of(
            "nodes",
            "HOST:DATAPORT",
            "tls-key",
            "tls-ca",
            "troupe.frangipani.cash",
            "unknown option",
            "troupe.frangipani.workstation.cache",
            "cache")
        .forEach(
            (key, message) ->
                assertThatThrownBy(() -> FileSystems.newFileSystem(uri(1), Map.of(key, "x")))
                    .hasMessageContaining(message));
  }
}
