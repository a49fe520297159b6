package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.TestVolume;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.sshd.scp.client.ScpClient;
import org.apache.sshd.scp.client.ScpClientCreator;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.CloseableHandle;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.client.SftpErrorDataHandler;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHFsyncExtension;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHPosixRenameExtension;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHStatPathExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * SSHD's client at a real volume. {@code scripts/trial sftp} has OpenSSH's clients, and the faults.
 */
@Timeout(120)
class SftpFilesTest {
  @TempDir static Path folder;
  private static TestVolume volume;
  private static FrangipaniFileSystem files;
  private static TestPort port;
  private static SftpClient sftp;

  @BeforeAll
  static void start() throws IOException {
    volume =
        new TestVolume(
            folder.resolve("volume"),
            "troupe.frangipani.workstation { write-behind = 1 day, close-behind = 1 day }");
    files = FrangipaniFileSystem.over(volume.mount());
    port = new TestPort(folder, Map.of("max-handles", 2), () -> files);
    sftp = port.sftp();
  }

  @AfterAll
  static void stop() {
    port.close();
    volume.close();
  }

  @Test
  void anAnsweredChangeIsInPetal() throws IOException {
    byte[] bytes = new byte[300_000];
    new Random(1).nextBytes(bytes);
    put(sftp, "draft", bytes);
    assertThat(unwritten()).isZero();
    sftp.rename("draft", "final");
    assertThat(unwritten()).isZero();
    sftp.setStat("final", new SftpClient.Attributes().perms(0600));
    assertThat(unwritten()).isZero();
    try (InputStream in = sftp.read("final")) {
      assertThat(in.readAllBytes()).isEqualTo(bytes);
    }
  }

  @Test
  void withoutSyncChangesWaitForFsyncOrTheEnd() throws IOException {
    try (TestPort lazy = new TestPort(folder, Map.of("sync", false), () -> files)) {
      SftpClient client = lazy.sftp();
      put(client, "lazy", new byte[10]);
      assertThat(unwritten()).isPositive();
      try (CloseableHandle file = client.open("lazy")) {
        client.getExtension(OpenSSHFsyncExtension.class).fsync(file);
      }
      assertThat(unwritten()).isZero();
      client.mkdir("lazier");
      assertThat(unwritten()).isPositive();
      client.getSession().close(true);
      Await.until("the session's end syncs", () -> unwritten() == 0);
    }
    assertThat(files.getPath("/lazier")).as("still mounted").isDirectory();
  }

  @Test
  void aHandleKeepsItsFileWhenTheNameGoesToAnother() throws IOException {
    put(sftp, "new", new byte[7]);
    try (CloseableHandle old = sftp.open("old", OpenMode.Create, OpenMode.Write, OpenMode.Append)) {
      assertThatThrownBy(() -> sftp.rename("new", "old")).hasMessageContaining("File exists");
      sftp.getExtension(OpenSSHPosixRenameExtension.class).posixRename("new", "old");
      sftp.setStat(old, new SftpClient.Attributes().size(10L << 30));
      sftp.write(old, 0, new byte[1]);
      assertThat(sftp.stat(old).getSize()).isEqualTo((10L << 30) + 1);
    }
    assertThat(sftp.stat("old").getSize()).isEqualTo(7);
  }

  @Test
  void attributesAreKept() throws IOException {
    put(sftp, "kept", new byte[9]);
    sftp.setStat(
        "kept",
        new SftpClient.Attributes()
            .size(3)
            .perms(04751)
            .owner(12, 34)
            .accessTime(1000)
            .modifyTime(2000));
    SftpClient.Attributes seen = sftp.stat("kept");
    assertThat(List.of(seen.getPermissions(), seen.getUserId(), seen.getGroupId()))
        .containsExactly(0104751, 12, 34);
    assertThat(List.of(seen.getAccessTime().toMillis(), seen.getModifyTime().toMillis()))
        .containsExactly(1_000_000L, 2_000_000L);
    assertThat(sftp.readEntries("/"))
        .extracting(entry -> entry.getLongFilename().replaceAll(" +", " "))
        .contains("-rwsr-x--x 1 12 34 3 Jan 1 1970 kept");
    assertThat(sftp.getExtension(OpenSSHStatPathExtension.class).stat("/").f_bavail).isPositive();
  }

  @Test
  void namesAndTargetsStayAsTheyAre() throws IOException {
    sftp.mkdir("a\\b 花 ");
    sftp.symLink("link", "./a\\b 花 //");
    assertThat(sftp.readLink("link")).isEqualTo("./a\\b 花 //");
    assertThat(sftp.canonicalPath("../link/next")).isEqualTo("/a\\b 花 /next");
    assertThat(sftp.lstat("link").isSymbolicLink()).isTrue();
    assertThat(sftp.stat("link").isDirectory()).isTrue();
    assertThatThrownBy(() -> sftp.rmdir("link")).hasMessageContaining("Not a directory");
    assertThatThrownBy(() -> sftp.remove("a\\b 花 ")).hasMessageContaining("Is a directory");
    assertThatThrownBy(() -> sftp.mkdir("x".repeat(256))).hasMessageContaining("too long");
    assertThatThrownBy(() -> sftp.stat(folder.toString()))
        .as("the machine's own files")
        .hasMessageContaining("No such file");
    try (SftpClient latin = port.sftp()) {
      latin.setNameDecodingCharset(ISO_8859_1);
      latin.mkdir("é");
      latin.mkdir("è");
      assertThat(latin.readDir("/")).map(SftpClient.DirEntry::getFilename).contains("é", "è");
      assertThatThrownBy(() -> sftp.stat("é")).hasMessageContaining("No such file");
    }
  }

  @Test
  void aListingHasWhatAnotherWorkstationMade() throws IOException {
    List<String> names = new ArrayList<>(List.of(".", ".."));
    try (FrangipaniFileSystem other = FrangipaniFileSystem.over(volume.mount())) {
      Path many = Files.createDirectory(other.getPath("/many"));
      for (int i = 0; i < 300; i++) {
        names.add(Files.createFile(many.resolve("f" + i)).getFileName().toString());
      }
      assertThat(sftp.readEntries("many"))
          .extracting(SftpClient.DirEntry::getFilename)
          .containsExactlyInAnyOrderElementsOf(names);
    }
  }

  @Test
  void handlesAreBounded() throws IOException {
    CloseableHandle first = sftp.openDir("/");
    CloseableHandle second = sftp.openDir("/");
    try (first;
        second) {
      assertThatThrownBy(() -> sftp.openDir("/")).hasMessageContaining("max-handles is 2");
    }
    sftp.openDir("/").close();
  }

  @Test
  void scpKeepsATreeWithModesAndTimes(@TempDir Path local) throws IOException {
    Path tree = Files.createDirectory(local.resolve("tree"));
    Files.setAttribute(Files.writeString(tree.resolve("run me"), "text"), "unix:mode", 0750);
    Files.setLastModifiedTime(tree, FileTime.fromMillis(5000));
    ScpClient scp = ScpClientCreator.instance().createScpClient(sftp.getSession());
    scp.upload(tree, "/", ScpClient.Option.Recursive, ScpClient.Option.PreserveAttributes);
    assertThat(sftp.stat("tree").getModifyTime().toMillis()).isEqualTo(5000);
    assertThat(sftp.stat("tree/run me").getPermissions()).isEqualTo(0100750);
    assertThat(scp.downloadBytes("tree/run me")).asString(UTF_8).isEqualTo("text");
    assertThatThrownBy(() -> scp.upload(tree.resolve("run me"), "x".repeat(256)))
        .hasMessageContaining("too long");
  }

  @Test
  void scpPathsAreUnquotedAsByAShell() {
    for (String path : List.of("-a b", "'-a b'", "-a\\ b", "-\"a b\"")) {
      assertThat(ScpRequest.parse("scp -r -t -- " + path).map(ScpRequest::path)).hasValue("-a b");
    }
    assertThat(ScpRequest.parse("scp -r here there:")).isEmpty();
  }

  @Test
  @Tag("slow")
  void aFullDiskIsNamedInTheStatusAndOnStandardError(@TempDir Path disk) throws IOException {
    long reserve = 2 * Files.getFileStore(disk).getUsableSpace();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    try (TestVolume full = new TestVolume(disk, "troupe.frangipani.petal.kept-free = " + reserve);
        TestPort own =
            new TestPort(folder, Map.of(), () -> FrangipaniFileSystem.over(full.mount()))) {
      SftpErrorDataHandler keep = err::write;
      SftpClient client = SftpClientFactory.instance().createSftpClient(own.login(), keep);
      assertThatThrownBy(() -> put(client, "more", new byte[1]))
          .hasMessageContaining("No space left");
      assertThat(err.toString(UTF_8)).contains("/more: No space left");
    }
  }

  private static void put(SftpClient client, String path, byte[] bytes) throws IOException {
    try (OutputStream out = client.write(path)) {
      out.write(bytes);
    }
  }

  private static long unwritten() {
    return files.client().await(FrangipaniClient::status).dirtyBytes();
  }
}
