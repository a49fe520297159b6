package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.TestVolume;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.scp.client.ScpClient;
import org.apache.sshd.scp.client.ScpClientCreator;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SSHD's client as one of the cluster's users. */
@Tag("slow")
@Timeout(120)
class SftpUsersTest {
  private static final Right HOME = Right.parse("frangipani:/home/ann", true);
  private static final Right PUBLIC = Right.parse("frangipani:/public", false);

  @TempDir static Path folder;
  private static TestVolume volume;
  private static FrangipaniFileSystem files;
  private static TestPort port;
  private static KeyPair key;

  @BeforeAll
  static void start() throws Exception {
    volume = new TestVolume(folder.resolve("volume"), "");
    files = FrangipaniFileSystem.over(volume.mount());
    port = new TestPort(folder, Map.of(), () -> files);
    key = KeyUtils.generateKeyPair("ssh-ed25519", 256);
    for (String name : List.of("/home/ann", "/home/anna", "/public")) {
      Files.writeString(Files.createDirectories(files.getPath(name)).resolve("f"), name);
    }
  }

  @AfterAll
  static void stop() {
    port.close();
    volume.close();
  }

  private static void grant(Right... rights) {
    List<String> keys = List.of(KeyUtils.getFingerPrint(key.getPublic()));
    port.users.update(List.of(new User("anybody", false, List.of(rights), List.of(), keys)));
  }

  private static SftpClient loginWith(Right... rights) throws IOException {
    grant(rights);
    return SftpClientFactory.instance().createSftpClient(port.login(key));
  }

  private static void denied(ThrowingCallable call) {
    assertThatThrownBy(call).hasMessageContaining("anybody may not");
  }

  @Test
  void neitherDotsNorLinksNorRenamesLeadOutOfAFolder() throws IOException {
    SftpClient sftp = loginWith(HOME, PUBLIC);
    sftp.symLink("/home/ann/relative", "../anna");
    sftp.symLink("/home/ann/absolute", "/home/anna");
    for (String other :
        List.of("/home/anna", "/home/ann/../anna", "/home/ann/relative", "/home/ann/absolute")) {
      denied(() -> sftp.open(other + "/f"));
      denied(() -> sftp.stat(other + "/missing"));
      denied(() -> sftp.openDir(other));
      denied(() -> sftp.mkdir(other + "/new"));
      denied(() -> sftp.rename(other + "/f", "/home/ann/taken"));
      denied(() -> sftp.rename("/home/ann/f", other + "/given"));
      assertThatThrownBy(() -> sftp.canonicalPath(other)).isInstanceOf(IOException.class);
    }
    denied(() -> sftp.rename("/home", "/home/ann/home"));
    assertThat(sftp.readEntries("/home"))
        .extracting(SftpClient.DirEntry::getFilename)
        .containsExactly(".", "..", "ann");

    ScpClient scp = ScpClientCreator.instance().createScpClient(sftp.getSession());
    assertThat(scp.downloadBytes("/home/ann/f")).asString(UTF_8).isEqualTo("/home/ann");
    assertThatThrownBy(() -> scp.downloadBytes("/home/ann/relative/f"))
        .isInstanceOf(IOException.class);
  }

  @Test
  void aReaderChangesNothingAlsoByAHandleOrALink() throws IOException {
    SftpClient sftp = loginWith(HOME, PUBLIC);
    sftp.symLink("/home/ann/public", "/public/f");
    var handle = sftp.open("/home/ann/public");
    assertThat(sftp.read(handle, 0, new byte[99])).isEqualTo("/public".length());
    denied(() -> sftp.setStat(handle, new SftpClient.Attributes().perms(0)));
    denied(() -> sftp.setStat("/public/f", new SftpClient.Attributes().perms(0)));
    denied(() -> sftp.open("/home/ann/public", OpenMode.Write));
    denied(() -> sftp.open("/public/new", OpenMode.Read, OpenMode.Create));
    denied(() -> sftp.remove("/public/f"));
    var user =
        port.users.bySshKey("anybody", KeyUtils.getFingerPrint(key.getPublic())).orElseThrow();
    denied(
        () -> files.confinedTo(user).client().await(it -> it.link("/home/ann/hard", "/public/f")));
  }

  @Test
  void aSessionBeginsInTheUsersFolderWhichIsMadeForIt() throws IOException {
    SftpClient sftp = loginWith(PUBLIC, Right.parse("frangipani:/teams/red/ann", true));
    assertThat(sftp.canonicalPath(".")).isEqualTo("/teams/red/ann");
    sftp.mkdir("notes");
    ScpClient scp = ScpClientCreator.instance().createScpClient(sftp.getSession());
    scp.upload(new byte[3], "~/notes/a", PosixFilePermissions.fromString("rw-------"), null);
    assertThat(files.getPath("/teams/red/ann/notes/a")).hasSize(3);
    assertThat(loginWith(PUBLIC).canonicalPath(".")).isEqualTo("/public");
    assertThat(loginWith(Right.parse("frangipani:/missing", false)).canonicalPath("."))
        .isEqualTo("/");
  }

  @Test
  void aModeHoldsAgainstOtherUsersOfTheFolder() throws IOException {
    Right team = Right.parse("frangipani:/team", true);
    port.users.update(List.of(User.of("ann", "anns", team), User.of("bob", "bobs", team)));
    SftpClient ann = sftpOf("ann");
    SftpClient bob = sftpOf("bob");
    for (String directory : List.of("own", "tmp", "shared")) {
      ann.mkdir(directory);
    }
    ann.setStat("own", new SftpClient.Attributes().perms(0700));
    Files.setAttribute(files.getPath("/team/tmp"), "unix:mode", 01777);
    for (String file : List.of("secret", "notes", "own/f", "tmp/f", "shared/f")) {
      ann.write(file).close();
    }
    ann.setStat("secret", new SftpClient.Attributes().perms(0660));
    ann.setStat("notes", new SftpClient.Attributes().perms(0644));
    List<ThrowingCallable> refused =
        List.of(
            () -> bob.open("secret"),
            () -> bob.open("notes", OpenMode.Write),
            () -> bob.open("own/f"),
            () -> bob.openDir("own"),
            () -> bob.rename("own/f", "taken"),
            () -> bob.remove("tmp/f"),
            () -> bob.setStat("secret", new SftpClient.Attributes().perms(0666)),
            () -> bob.setStat("secret", new SftpClient.Attributes().owner(0, 0)),
            () -> ann.setStat("secret", new SftpClient.Attributes().owner(7, 0)));
    for (ThrowingCallable call : refused) {
      assertThatThrownBy(call)
          .isInstanceOfSatisfying(
              SftpException.class,
              no -> assertThat(no.getStatus()).isEqualTo(SftpConstants.SSH_FX_PERMISSION_DENIED));
    }
    bob.open("notes").close();
    bob.write("shared/f").close();
    bob.write("shared/g").close();
    ann.write("secret").close();
    ann.remove("tmp/f");
    assertThat(ann.stat("secret").getUserId()).isZero();
    assertThat(bob.stat("secret").getUserId()).isNotZero();
  }

  private static SftpClient sftpOf(String user) throws IOException {
    ClientSession session =
        port.client.connect(user, "127.0.0.1", port.server.port()).verify().getSession();
    session.addPasswordIdentity(user + "s");
    session.auth().verify();
    return SftpClientFactory.instance().createSftpClient(session);
  }

  @Test
  void aUserOfOtherSystemsHasNoSession() throws Exception {
    ClientSession session = loginWith(HOME).getSession();
    grant(Right.parse("gfs", true));
    Await.until("the session ends", session::isClosed);
    assertThatThrownBy(() -> port.login(key)).hasMessageContaining("No more authentication");
  }

  @Test
  void aUserBeyondHerShareIsToldSo() throws Exception {
    try (TestPort small = new TestPort(folder, Map.of("max-sessions", 4), () -> files)) {
      small.users.update(List.of(User.of("anybody", "secret", HOME)));
      CompletableFuture<String> reason = new CompletableFuture<>();
      small.client.addSessionListener(
          new SessionListener() {
            @Override
            public void sessionDisconnect(
                Session session, int code, String text, String language, boolean initiator) {
              reason.complete(text);
            }
          });
      for (int i = 0; i < 3; i++) {
        small.login("secret");
      }
      assertThat(Await.await(reason)).contains("the share of anybody is 2 of the 4 connections");
    }
  }

  @Test
  void changesHoldForOpenFilesAndSessions() throws Exception {
    port.users.update(List.of());
    ClientSession anonymous = port.login();
    SftpClient sftp = loginWith(HOME);
    Await.until("the anonymous session ends", anonymous::isClosed);
    assertThatThrownBy(() -> port.login("any")).hasMessageContaining("No more authentication");

    var handle = sftp.open("/home/ann/new", OpenMode.Write, OpenMode.Create);
    sftp.write(handle, 0, new byte[1]);
    grant(PUBLIC);
    denied(() -> sftp.write(handle, 1, new byte[1]));
    assertThat(files.getPath("/home/ann/new")).hasSize(1);

    port.users.update(List.of(User.of("anybody", "secret", HOME)));
    Await.until("the session of the removed key ends", sftp.getSession()::isClosed);
    assertThatThrownBy(() -> port.login(key)).hasMessageContaining("No more authentication");
    assertThat(port.login("secret").isAuthenticated()).isTrue();
  }
}
