package dev.troupe.app.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.client.NodeTls;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.setup.ClusterFolders;
import dev.troupe.app.setup.Successors;
import dev.troupe.net.tls.Credentials;
import dev.troupe.net.tls.PemFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The folders of {@code troupe init}; {@code scripts/trial three-machines} runs them on several
 * machines.
 */
public class InitTest {
  @TempDir private Path top;

  public static String run(int status, String line, String option, Path folder) {
    String[] words =
        Stream.concat(Stream.of(line.split(" ")), Stream.of(option, folder.toString()))
            .toArray(String[]::new);
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    assertThat(TroupeCommand.commandLineFor(words).setOut(out).setErr(out).execute(words))
        .as("%s", said)
        .isEqualTo(status);
    return said.toString();
  }

  private String init(int status, String line) {
    return run(status, "init " + line, "--out", top);
  }

  private NodeSettings node(String folder) {
    Config config = NodeConfig.load(top.resolve(folder).resolve("node.conf"));
    NodeSettings settings = NodeSettings.of(config);
    NodeConfig.checkParts(NodeConfig.complete(config, settings));
    assertThat(AdminPortSetting.number(config, settings).isPresent()).isEqualTo(settings.votes());
    return settings;
  }

  private Credentials checked(String certificate, String key, String ca) throws IOException {
    return Credentials.checked(
        new PemFiles(
            top.resolve(certificate + "/cert.pem"),
            top.resolve(key + "/key.pem"),
            Optional.of(top.resolve(ca + "/ca.pem"))));
  }

  @Test
  void aNodesFolderIsCompleteWhereverItIsMoved() throws IOException {
    init(0, "192.0.2.1 2001:db8::2 --with aurora,craq,s3");
    Path moved = Files.move(top.resolve("n2"), top.resolve("a \"b\" $c"));
    NodeSettings n2 = node(moved.toString());
    assertThat(n2.data()).isEqualTo(moved.resolve("data"));
    assertThat(NodeTls.ofRedisPorts(moved.resolve("node.conf")))
        .as("for the other nodes")
        .isPresent();
    assertThat(n2.members()).containsOnlyKeys("n1", "n2");
    assertThat(n2.ports()).containsEntry(DeclaredPort.named("s3"), 17413);
    assertThat(n2.roles()).contains("aurora", "craq", "store");
    assertThat(moved.toFile().list())
        .containsOnly("node.conf", "cert.pem", "key.pem", "ca.pem", "users.seed");
    String secret =
        Files.readString(top.resolve("admin/admin.user")).strip().substring("admin:".length());
    assertThat(moved.resolve("users.seed")).content().doesNotContain(secret);
    try (Stream<Path> all = Files.walk(top)) {
      assertThat(all.skip(1))
          .allSatisfy(
              file ->
                  assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                      .endsWith("------"));
    }
  }

  @Test
  void aSuccessorsFolderIsWrittenOnceAndAWrongHostLeavesNoTrace() throws Exception {
    init(0, "192.0.2.1 192.0.2.2 192.0.2.3");
    ClusterFolders folders = new ClusterFolders(top, top.resolve("authority"), Duration.ofDays(9));
    SortedMap<String, String> voters = new TreeMap<>(folders.plan().voters());
    assertThat(new Successors(folders, "n1", "192.0.2.99").folder(voters)).hasFileName("n4");
    Successors right = new Successors(folders, "n1", "192.0.2.5");
    assertThat(right.folder(voters)).hasFileName("n5").isEqualTo(right.folder(voters));
    assertThat(node("n5").members()).containsOnlyKeys("n2", "n3", "n5");
    assertThat(node("n5").joins()).isTrue();
    checked("n5", "n5", "n2");
    voters.put("n5", "192.0.2.5");
    voters.remove("n1");
    right.finish(voters);
    assertThat(folders.plan().voters()).isEqualTo(voters);

    assertThat(new Successors(folders, "n2", "192.0.2.2").folder(voters)).hasFileName("n2_2");
    assertThat(node("n2_2").name()).isEqualTo("n2");
    init(0, "renew");
    checked("n2", "n2", "n3");
    checked("n2_2", "n2_2", "n3");
  }

  @Test
  void aNodeWithTlsOpensS3OnlyWithLogins() throws IOException {
    init(0, "192.0.2.1 --with s3");
    Path file = top.resolve("n1/node.conf");
    Files.writeString(top.resolve("password"), "secret");
    String open =
        Files.readString(file)
            + "troupe.clients { host = \"\", login-required = off }\n"
            + "troupe.node.redis-password-file = \"%s\"\n".formatted(top.resolve("password"));
    Files.writeString(file, open);
    assertThatThrownBy(() -> node("n1")).hasMessageContaining("with tls and the role s3");
    Files.writeString(file, open + "troupe.node.with = []");
    assertThat(node("n1").roles()).doesNotContain("s3");
  }

  @Test
  void furtherNodesNeedOnlyTheAuthority() throws IOException {
    init(0, "192.0.2.1 --base-port 8400 --data /var/lib/troupe");
    Disk.deleteTree(top.resolve("n1"));
    init(0, "add 192.0.2.2 --no-vote");
    assertThat(init(0, "add 192.0.2.3")).contains("members add n3 192.0.2.3:8412");
    assertThat(init(2, "add 192.0.2.3")).contains("has a node already", "cluster.conf");
    assertThat(node("n2").votes()).isFalse();
    NodeSettings n3 = node("n3");
    assertThat(n3.joins()).isTrue();
    assertThat(n3.data()).hasToString("/var/lib/troupe");
    assertThat(n3.members()).containsOnlyKeys("n1", "n3");
    assertThat(
            ConfigFiles.parse(top.resolve("admin/admin.conf"))
                .resolve()
                .getStringList("troupe.admin.hosts"))
        .containsExactly("192.0.2.1", "192.0.2.3");
  }

  @Test
  void aNamedNodeWithoutAVoteListensEverywhereAndAnnouncesItsName() {
    init(0, "192.0.2.1");
    init(0, "add w.example.org --no-vote");
    SettingsReader in = new SettingsReader(NodeConfig.load(top.resolve("n2/node.conf")));
    assertThat(in.optionalText("host")).contains("0.0.0.0");
    assertThat(new MembersReader(in).alone("n2", Seeds.read(in), 7410, 7412).host())
        .isEqualTo("w.example.org");
  }

  @Test
  void renewedFilesMayBeCopiedInAnyOrder() throws Exception {
    init(0, "n1.example.org --days 2");
    Files.move(top.resolve("n1"), top.resolve("old"));
    init(0, "renew --days 100");
    Credentials renewed = checked("n1", "old", "old");
    assertThat(renewed.ends())
        .isAfter(checked("old", "old", "n1").ends().plus(Duration.ofDays(97)));
    assertThat(renewed.chain().get(0).getSubjectAlternativeNames())
        .containsExactly(List.of(2, "n1.example.org"));
  }

  @Test
  void noKeyOrForeignCertificateIsReplaced() throws IOException {
    init(0, "192.0.2.1");
    Credentials before = checked("n1", "n1", "authority");
    assertThat(init(1, "192.0.2.1")).contains("replaces no keys");
    run(0, "init 192.0.2.1", "--out", top.resolve("other"));
    assertThat(init(2, "renew --authority " + top.resolve("other/authority")))
        .contains("is not of the authority");
    assertThat(checked("n1", "n1", "authority")).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "a A, has a node already",
    "a_b, must be an address",
    "a:7412, must be an address",
    "0.0.0.0, must be an address",
    "a localhost, cannot reach",
    "a b c d e f g h i j, 1 to 9 voters",
    "a --with nfs, --with takes",
    "a --days 0, --days",
    "a --base-port 60000, --base-port",
    "a --data here, absolute",
    "renew, has no ca.key",
    "--with vm add a, for a new cluster"
  })
  void aMistakeWritesNothing(String line, String why) {
    assertThat(init(2, line)).contains(why);
    assertThat(top).isEmptyDirectory();
  }
}
