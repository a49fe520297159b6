package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class ChildSocketTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void onlyItsUserCanConnectAndOnlyOnce(int nameLength, @TempDir Path top) throws IOException {
    Path folder = Files.createDirectory(top.resolve("x".repeat(nameLength)));
    ChildSocket socket = ChildSocket.open(folder);
    Path own = socket.path().getParent();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own)))
        .isEqualTo("rwx------");

    SocketChannel.open(UnixDomainSocketAddress.of(socket.path())).close();
    socket.accept().close();

    assertThat(own).doesNotExist();
    assertThat(folder).isEmptyDirectory();
  }
}
