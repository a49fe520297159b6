package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.jcraft.jsch.ChannelSftp;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.SocketFactory;
import dev.troupe.frangipani.TestVolume;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.common.session.helpers.AbstractConnectionService;
import org.apache.sshd.common.session.helpers.AbstractSession;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.scp.client.ScpClient;
import org.apache.sshd.scp.client.ScpClientCreator;
import org.apache.sshd.sftp.client.RawSftpClient;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.client.SftpErrorDataHandler;
import org.apache.sshd.sftp.common.SftpConstants;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Sessions in which requests fail, names move, and the client goes away. */
@Timeout(120)
class SftpSessionTest {
  private static final String SILENCED_ON_A_NODE = ".*\\.(ChannelAsync|BufferedIo)OutputStream";

  @TempDir static Path folder;
  private static TestVolume volume;
  private static FrangipaniFileSystem files;
  private static TestPort port;
  private static SftpClient sftp;

  @BeforeAll
  static void start() throws IOException {
    volume = new TestVolume(folder.resolve("volume"), "");
    files = FrangipaniFileSystem.over(volume.mount());
    port = new TestPort(folder, Map.of("sync", false), () -> files);
    sftp = port.sftp();
  }

  @AfterAll
  static void stop() {
    port.close();
    volume.close();
  }

  @Test
  void refusalsLeaveRoomInTheWindowOfAClientThatNeverReadsStandardError() throws IOException {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    SftpErrorDataHandler keep = err::write;
    try (SftpClient client = SftpClientFactory.instance().createSftpClient(port.login(), keep)) {
      for (int i = 0; i < 100; i++) {
        String name = i + "x".repeat(1000);
        assertThatThrownBy(() -> client.mkdir(name)).hasMessageContaining("too long");
      }
    }
    assertThat(err.toString(UTF_8)).hasSizeLessThan(17 << 10).endsWith("only in the answers\r\n");
  }

  @Test
  void noWriteGoesBeyondOneThatHasFailed() throws IOException {
    long limit = 1L << 44;
    try (CloseableHandle file = sftp.open("gap", OpenMode.Create, OpenMode.Write)) {
      assertThatThrownBy(() -> sftp.write(file, limit - 8, new byte[9]))
          .hasMessageContaining("too large");
      assertThatThrownBy(() -> sftp.write(file, limit - 4, new byte[1]))
          .hasMessageContaining("too large");
      assertThat(sftp.stat(file).getSize()).isZero();
      sftp.write(file, limit - 8, new byte[4]);
      sftp.write(file, limit - 4, new byte[1]);
      assertThat(sftp.stat(file).getSize()).isEqualTo(limit - 3);
    }
  }

  @Test
  void aPathThatEndsInASlashNamesOnlyADirectory(@TempDir Path local) throws IOException {
    Files.writeString(files.getPath("/file"), "kept");
    sftp.mkdir("folder/");
    sftp.symLink("to-file", "file");
    sftp.symLink("to-folder", "folder");
    sftp.symLink("to-slash", "file/");
    ScpClient scp = ScpClientCreator.instance().createScpClient(sftp.getSession());
    Path upload = Files.writeString(local.resolve("upload"), "new");
    for (String path : List.of("file/", "file//", "file/.", "to-file/", "to-slash/")) {
      assertAllFail(
          "Not a directory",
          () -> sftp.stat(path),
          () -> sftp.lstat(path),
          () -> sftp.canonicalPath(path),
          () -> sftp.readLink(path),
          () -> sftp.open(path),
          () -> sftp.open(path, OpenMode.Create, OpenMode.Write, OpenMode.Truncate),
          () -> sftp.setStat(path, new SftpClient.Attributes().perms(0)),
          () -> sftp.setStat(path, new SftpClient.Attributes().size(0)),
          () -> sftp.remove(path),
          () -> sftp.rename(path, "other"),
          () -> files.client().await(fs -> fs.link("other", path)),
          () -> scp.downloadBytes(path),
          () -> scp.upload(upload, path));
    }
    assertAllFail(
        "Not a directory",
        () -> sftp.stat("to-slash"),
        () -> sftp.rename("file", "other/"),
        () -> sftp.rename("to-folder/", "other"),
        () -> sftp.rmdir("to-folder/"));
    assertAllFail("Is a directory", () -> sftp.open("other/", OpenMode.Create, OpenMode.Write));
    assertAllFail(
        "No such file",
        () -> sftp.symLink("other/", "file"),
        () -> files.client().await(fs -> fs.link("other/", "file")),
        () -> scp.upload(upload, "other/"));
    assertThat(files.getPath("/file")).hasContent("kept");
    assertThat(files.getPath("/other")).doesNotExist();
    assertThat(sftp.lstat("to-folder/").isDirectory()).isTrue();
    scp.upload(upload, "folder/");
    sftp.rename("folder/", "other/");
    sftp.remove("other/upload");
    sftp.rmdir("other/");
  }

  private static void assertAllFail(String cause, ThrowingCallable... calls) {
    for (int i = 0; i < calls.length; i++) {
      assertThatThrownBy(calls[i], "call %s", i).hasMessageContaining(cause);
    }
  }

  @Test
  void theBodyOfARefusedRequestStaysData() throws IOException {
    RawSftpClient raw = (RawSftpClient) sftp;
    for (int type : new int[] {SftpConstants.SSH_FXP_WRITE, SftpConstants.SSH_FXP_EXTENDED, 99}) {
      Buffer mkdir = new ByteArrayBuffer();
      mkdir.putByte((byte) SftpConstants.SSH_FXP_MKDIR);
      mkdir.putInt(1);
      mkdir.putString("payload");
      mkdir.putInt(0);
      Buffer body = new ByteArrayBuffer();
      body.putBytes(mkdir.getCompactData());
      Buffer answer = raw.receive(raw.send(type, body));
      answer.rpos(answer.rpos() + 9); // length, type and id
      assertThat(answer.getInt()).isNotEqualTo(SftpConstants.SSH_FX_OK);
    }
    assertThatThrownBy(() -> sftp.stat("payload")).hasMessageContaining("No such file");
  }

  @Test
  void theContentOfAFileThatEitherSideOfScpRefusesStaysData() throws IOException {
    String content = "D0755 0 planted\nE\n";
    Files.writeString(Files.createDirectories(files.getPath("/scp/in")).resolve("file"), content);

    assertThat(scp("-r -t /scp", "C0644 18 in\n" + content + "\0")).contains("scp: ");
    assertThat(files.getPath("/scp/planted")).doesNotExist();
    assertThat(scp("-f /scp/in/file", "\0\0\0")).contains(content);
    assertThat(scp("-f /scp/in/file", "\0\1Permission denied\n\0"))
        .contains(" 18 file\n")
        .doesNotContain(content);
    assertThat(scp("-r -f /scp/in", "\0\1Permission denied\n\0\0\0"))
        .contains(" 0 in\n")
        .doesNotContain(content);
  }

  private static String scp(String arguments, String input) throws IOException {
    try (ChannelExec channel = sftp.getSession().createExecChannel("scp " + arguments)) {
      channel.open().verify(TestPort.LIMIT);
      channel.getInvertedIn().write(input.getBytes(UTF_8));
      channel.getInvertedIn().flush();
      return new String(channel.getInvertedOut().readAllBytes(), UTF_8);
    }
  }

  @Test
  void aListingFollowsItsFolder() throws IOException {
    List<String> names = new ArrayList<>(List.of(".", ".."));
    Path many = Files.createDirectory(files.getPath("/many"));
    for (int i = 0; i < 1200; i++) {
      names.add(Files.createFile(many.resolve("f" + i)).getFileName().toString());
    }
    try (CloseableHandle listing = sftp.openDir("many")) {
      List<SftpClient.DirEntry> seen = new ArrayList<>(sftp.readDir(listing));
      sftp.rename("many", "moved");
      sftp.mkdir("many");
      sftp.listDir(listing).forEach(seen::add);
      assertThat(seen)
          .map(SftpClient.DirEntry::getFilename)
          .containsExactlyInAnyOrderElementsOf(names);
    }
  }

  @Test
  void aClientThatGoesAwayIsNoWarning() throws Exception {
    Files.write(files.getPath("/large"), new byte[4 << 20]);
    assertNoWarning(
        own -> {
          for (int progress = 0; progress < 3; progress++) {
            resetAfter(progress, own.server.port());
            Await.until("the session ends", () -> own.server.sessions() == 0);
          }
        });
  }

  @Test
  void aChannelThatEndsWhileItsSessionClosesIsNoWarning() throws Exception {
    assertNoWarning(
        own -> {
          own.sftp().stat("/");
          AbstractSession session = own.server.service().getActiveSessions().get(0);
          Channel channel =
              session.getService(AbstractConnectionService.class).getChannels().iterator().next();
          AtomicBoolean wasOpen = new AtomicBoolean();
          // Listeners run when the session refuses packets already, and its channels are open.
          session.addSessionListener(
              new SessionListener() {
                @Override
                public void sessionClosed(org.apache.sshd.common.session.Session closing) {
                  wasOpen.set(channel.isOpen());
                  endInput(channel);
                  Await.until("the channel ends", channel::isClosing);
                }
              });
          session.close(true);
          assertThat(wasOpen).isTrue();
        });
  }

  private static void endInput(Channel channel) {
    try {
      channel.handleEof();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Of the server's side. The clients of other tests may still be closing. */
  private static void assertNoWarning(ThrowingConsumer<TestPort> use) throws IOException {
    List<String> warnings = new CopyOnWriteArrayList<>();
    AppenderBase<ILoggingEvent> listener =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)
                && event.getLoggerName().matches(".*\\.(sshd|sftp)\\..*")
                && !event.getThreadName().contains("SshClient")
                && !event.getLoggerName().matches(SILENCED_ON_A_NODE)) {
              warnings.add(event.getLoggerName() + ": " + event.getFormattedMessage());
            }
          }
        };
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    listener.start();
    root.addAppender(listener);
    try (TestPort own = new TestPort(folder, Map.of(), () -> files)) {
      use.accept(own);
    } finally {
      root.detachAppender(listener);
    }
    assertThat(warnings).isEmpty();
  }

  /** After the greeting, after the login, or in the middle of a download. */
  private static void resetAfter(int progress, int port) throws Exception {
    Session session = new JSch().getSession("anybody", "127.0.0.1", port);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoLinger(true, 0);
      if (progress == 0) {
        assertThat(socket.getInputStream().read()).isEqualTo('S');
        return;
      }
      session.setSocketFactory(new Given(socket));
      session.setConfig("StrictHostKeyChecking", "no");
      session.connect();
      ChannelSftp channel = (ChannelSftp) session.openChannel("sftp");
      channel.connect();
      if (progress == 2) {
        assertThat(channel.get("large").readNBytes(1 << 20)).hasSize(1 << 20);
      }
    } finally {
      session.disconnect();
    }
  }

  private record Given(Socket socket) implements SocketFactory {
    @Override
    public Socket createSocket(String host, int port) {
      return socket;
    }

    @Override
    public InputStream getInputStream(Socket same) throws IOException {
      return socket.getInputStream();
    }

    @Override
    public OutputStream getOutputStream(Socket same) throws IOException {
      return socket.getOutputStream();
    }
  }
}
