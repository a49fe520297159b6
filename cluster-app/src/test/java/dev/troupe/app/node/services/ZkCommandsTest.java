package dev.troupe.app.node.services;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.status.StatusClient;
import dev.troupe.app.zookeeper.cli.ZkStreams;
import dev.troupe.testing.Await;
import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.tree.AclRules;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code troupe zk} on a node in this JVM, which is also the source of the imports. */
@Timeout(180)
@Tag("slow")
@Tag("zookeeper")
@Tag("cluster")
class ZkCommandsTest {
  private static final String IMPORT = "zk import --all-persistent";

  @TempDir static Path data;
  private static NodesInThisJvm nodes;
  private static String server;

  /** The option that names the super-user. */
  private static String root;

  private static ZooKeeperClient client;
  @TempDir Path here;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private InputStream in = InputStream.nullInputStream();

  @BeforeAll
  static void start() throws IOException {
    root = " --auth " + Files.writeString(data.resolve("root"), "root:all\n");
    String users = "Server { DigestLoginModule required user_kafka=\"a:b\" user_admin=\"all\"; };";
    Path jaas = Files.writeString(data.resolve("jaas.conf"), users);
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [store, zookeeper]
        troupe.zookeeper.auth.super-users = ["%s"]
        troupe.zookeeper.auth.sasl { jaas-file = "%s", super-users = [admin] }
        troupe.zookeeper.max-request-bytes = 1500000
        """
            .formatted(AclRules.digest("root:all".getBytes(UTF_8)).id(), jaas));
    nodes = new NodesInThisJvm(data, 1, AllServices::start);
    nodes.remember();
    JsonNode services = new StatusClient().ask(nodes.places()).get(0).services();
    server = services.at("/zookeeper/address").asText();
    client =
        ZooKeeperClient.open(ClientSettings.of(server).withSessionTimeout(Duration.ofSeconds(40)));
  }

  @AfterAll
  static void stop() throws Exception {
    client.close();
    nodes.stop();
  }

  /** {@code ~} stands for this test's local folder. */
  private String troupe(int status, String line, StringWriter out, StringWriter err) {
    String[] words =
        Stream.concat(
                Stream.of(line.split(" ")).map(word -> word.replace("~", here.toString())),
                line.contains("--server") ? Stream.of() : Stream.of("--data=" + data))
            .toArray(String[]::new);
    int ended =
        ZkStreams.commandLine(in, bytes)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(words);
    assertThat(ended).as("%s: %s%s", line, out, err).isEqualTo(status);
    return (status == 0 ? out.toString() : out + err.toString()).strip();
  }

  private String troupe(int status, String line) {
    return troupe(status, line, new StringWriter(), new StringWriter());
  }

  private JsonNode json(String line) throws IOException {
    return Json.MAPPER.readTree(troupe(0, line + " --json"));
  }

  /** Runs a command with this standard input, and returns the bytes of its standard output. */
  private byte[] piped(int status, String line, byte[] input) {
    in = new ByteArrayInputStream(input);
    bytes.reset();
    troupe(status, line);
    return bytes.toByteArray();
  }

  private static void create(String path, CreateMode mode) {
    client.create(path, null, mode).toCompletableFuture().join();
  }

  @Test
  void znodesAreMadeChangedListedAndDeleted() throws IOException {
    assertThat(troupe(1, "zk create /app/grüße hallo")).contains("-p makes it").hasLineCount(1);
    assertThat(troupe(0, "zk create -p /app/grüße hallo")).isEqualTo("/app/grüße");
    assertThat(troupe(0, "zk create -s /app/job-")).isEqualTo("/app/job-0000000001");
    troupe(0, "zk create -c /app/box");
    troupe(0, "zk create --ttl 3600 /app/box/cached");
    assertThat(troupe(1, "zk set /app/grüße x --if-version 7")).contains("another version");
    assertThat(troupe(0, "zk set /app/grüße tschüß --if-version 0")).isEqualTo("1");
    assertThat(json("zk get /app/grüße").path("text").asText()).isEqualTo("tschüß");
    byte[] binary = {0, -1, '\n', 7};
    piped(0, "zk set /app/box -", binary);
    assertThat(piped(0, "zk get /app/box", new byte[0])).isEqualTo(binary);
    piped(1, "zk set /app/box -", new byte[1_500_000]);

    assertThat(troupe(0, "zk ls /app/ --server " + server).lines())
        .containsExactly("box", "grüße", "job-0000000001");
    assertThat(troupe(0, "zk ls -R /app").lines()).hasSize(4).contains("/app/box/cached");
    assertThat(troupe(0, "zk stat /app")).containsPattern("numChildren +3");
    assertThat(troupe(1, "zk rm /app")).contains("-r deletes");
    assertThat(json("zk rm -r /app").path("deleted").asInt()).isEqualTo(5);
    assertThat(troupe(1, "zk stat /app")).isEqualTo("troupe: /app: no such znode");
  }

  @ParameterizedTest
  @CsvSource({
    "zk get app, must start with /",
    "zk get /a//b, empty node name",
    "zk rm -r /, cannot be deleted",
    "zk rm -r /a --if-version 1, checks one znode",
    "zk create -e -c /a, at most",
    "zk create /a --acl world:anyone:x, SCHEME:ID:PERMS",
    "zk ls --auth ann:secret, takes a file",
    "zk ls --sasl, --auth names a file",
    "zk ls --server nowhere, HOST:PORT",
    "zk ls --timeout 0, --timeout",
    "zk watch /a --count 0, --count",
    "zk backup ~, not a regular file",
    "zk import 127.0.0.1/a, HOST:PORT",
    "zk import 127.0.0.1:1/a, which znodes expire",
    "zk import 127.0.0.1:1/a --source-data ~/none, --source-data: ",
    "zk ls --cacert ~/none.pem, --cacert: ",
    "zk ls --cert ~/none.pem, none.pem is no file",
    "zk ls --cert pom.xml, a certificate and its key",
    "zk import 127.0.0.1:1/a --source-cacert ~/none.pem, --source-cacert: ",
  })
  void wrongUsageIsOneLine(String line, String cause) {
    assertThat(troupe(2, line)).contains(cause).doesNotContain("secret").hasLineCount(1);
  }

  @Test
  void aPortWithoutAServerEndsTheCommandInTime() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(troupe(4, "zk ls --timeout 1 --server 127.0.0.1:" + mute.getLocalPort()))
          .contains("no ZooKeeper answers");
    }
  }

  @Test
  void tlsAgainstAPortWithoutItIsExplained() {
    assertThat(troupe(1, "zk ls --tls")).isEqualTo("troupe: " + server + " does not speak TLS");
  }

  @Test
  void aWatchShowsAnEphemeralComeAndGo() {
    StringWriter notes = new StringWriter();
    CompletableFuture<String> watch =
        CompletableFuture.supplyAsync(
            () -> troupe(0, "zk watch -R /seen --count 3", new StringWriter(), notes),
            task -> new Thread(task).start());
    Await.until(() -> notes.toString().contains("watching"));
    troupe(0, "zk create -p -e --for 1 /seen/alive");
    assertThat(watch.join().lines())
        .containsExactly("NodeCreated /seen", "NodeCreated /seen/alive", "NodeDeleted /seen/alive");
  }

  @Test
  void anAclHoldsForCommandsAndImports() throws IOException {
    Files.writeString(here.resolve("ann"), "ann:sécret\r\n", UTF_16);
    String user = troupe(0, "zk digest --auth ~/ann");
    troupe(0, "zk create -p /acl/own --auth ~/ann --acl auth::CDRWA");
    troupe(0, "zk create /acl/shown");
    troupe(0, "zk acl /acl/shown world:anyone:r digest:" + user + ":wa");
    assertThat(troupe(0, "zk acl /acl/own --auth ~/ann")).isEqualTo("digest:" + user + ":cdrwa");
    assertThat(troupe(1, "zk get /acl/own")).contains("--auth");
    assertThat(troupe(1, "zk ls -R /acl")).contains("/acl/shown", "/acl/own: the ACL");

    String copy = IMPORT + root + " " + server + "/acl --to ";
    assertThat(troupe(1, copy + "/refused")).contains("nothing was", "--skip-unreadable");
    assertThat(json(copy + "/partly --skip-unreadable").at("/leftOut/unreadable"))
        .map(JsonNode::asText)
        .containsExactlyInAnyOrder("/acl/own", "/acl/shown");
    troupe(0, copy + "/wholly --source-auth ~/ann");
    assertThat(troupe(0, "zk acl /wholly/shown --auth ~/ann")).contains(user + ":wa");
    assertThat(troupe(0, "zk ls")).doesNotContain("refused");
    troupe(0, "zk rm -r /acl /partly /wholly" + root);
  }

  @Test
  void saslUsersLogInAndTheirAclsAreImported() throws IOException {
    Files.writeString(here.resolve("kafka"), "kafka:a:b");
    Files.writeString(here.resolve("admin"), "admin:all");
    Files.writeString(here.resolve("guess"), "kafka:all");
    troupe(0, "zk create /kafka mine --auth ~/kafka --sasl --acl auth::cdrwa");
    assertThat(troupe(1, "zk get /kafka --auth ~/kafka")).contains("--sasl");
    assertThat(troupe(1, "zk get /kafka --auth ~/guess --sasl")).contains("refuses the client's");

    String copy = IMPORT + " " + server + "/kafka --to /copy --source-auth ~/kafka --source-sasl";
    assertThat(troupe(1, copy + " --auth ~/kafka --sasl")).contains("super-users");
    assertThat(json(copy + " --auth ~/admin --sasl").path("warnings").toString())
        .contains("jaas-file has them: kafka");
    assertThat(troupe(0, "zk acl /copy --auth ~/kafka --sasl")).isEqualTo("sasl:kafka:cdrwa");
    troupe(1, "zk get /copy");
    troupe(0, "zk rm -r /kafka /copy --auth ~/admin --sasl");
  }

  @Test
  void aLongListAndALongValueAreReadImportedWithWarningsAndRemoved() throws IOException {
    Await.until(
        () ->
            new StatusClient()
                .ask(nodes.places())
                .get(0)
                .services()
                .at("/zookeeper/longWrites")
                .asBoolean());
    byte[] value = new byte[1_400_000];
    new Random(1).nextBytes(value);
    piped(0, "zk create /wide -", value);
    for (int i = 0; i < 110; i++) {
      create("/wide/" + "n".repeat(10_000), CreateMode.PERSISTENT_SEQUENTIAL);
    }
    assertThat(json(IMPORT + " " + server + "/wide --to /copy" + root).path("warnings"))
        .map(JsonNode::asText)
        .containsExactly(
            "/copy: reading its data needs a Java client's jute.maxbuffer to be at least 1400088",
            "/copy: listing its children needs a Java client's jute.maxbuffer to be at least 1101628");
    assertThat(Arrays.mismatch(piped(0, "zk get /copy", new byte[0]), value)).isEqualTo(-1);
    assertThat(json("zk ls /copy").path("children").size()).isEqualTo(110);
    assertThat(json("zk rm -r /wide /copy").path("deleted").asInt()).isEqualTo(222);
  }

  @Test
  void anImportWithOpenAclOpensTheCopiesAndLeavesTheSource() throws IOException {
    Files.writeString(here.resolve("bob"), "bob:word");
    troupe(0, "zk create /closed");
    troupe(0, "zk create /closed/own mine --auth ~/bob --acl auth::cdrwa");
    troupe(0, "zk acl /closed world:anyone:r digest:" + troupe(0, "zk digest --auth ~/bob") + ":a");

    String copy = IMPORT + " " + server + "/closed --open-acl --to /opened/copy" + root;
    assertThat(troupe(1, copy)).contains("nothing was", "/closed/own");
    assertThat(troupe(0, copy + " --source-auth ~/bob")).contains("imported 2 znodes");
    for (String path : new String[] {"/opened", "/opened/copy", "/opened/copy/own"}) {
      assertThat(troupe(0, "zk acl " + path)).isEqualTo("world:anyone:cdrwa");
    }
    assertThat(json("zk get /opened/copy/own").path("text").asText()).isEqualTo("mine");
    troupe(1, "zk get /closed/own");
    troupe(0, "zk rm -r /closed /opened" + root);
  }

  @Test
  void anImportKeepsVersionsAndCountersAndLeavesEphemeralsOut() throws IOException {
    troupe(0, "zk create /old one");
    troupe(0, "zk set /old two");
    IntStream.range(0, 100).forEach(i -> create("/old/n-", CreateMode.PERSISTENT_SEQUENTIAL));
    create("/old/n-0000000003/deep", CreateMode.PERSISTENT);
    create("/old/alive", CreateMode.EPHEMERAL);
    troupe(0, "zk rm /old/n-0000000099");
    assertThat(troupe(0, "zk sessions")).contains("0x" + Long.toHexString(client.session().id()));

    String copy = IMPORT + " " + server + "/old --to /new/home" + root;
    assertThat(troupe(0, copy))
        .contains("imported 101 znodes", "made /new,", "1 ephemerals", "not of one moment");
    JsonNode home = json("zk get /new/home");
    assertThat(home.path("text").asText()).isEqualTo("two");
    assertThat(home.at("/stat/version").asInt()).isEqualTo(1);
    assertThat(troupe(0, "zk create -s /new/home/n-")).isEqualTo("/new/home/n-0000000101");
    assertThat(troupe(1, copy)).contains("exists already");
    assertThat(troupe(1, IMPORT + " " + server + "/none")).contains("the source has no such");
    assertThat(json("zk rm -r /new").path("deleted").asInt()).isEqualTo(103);
  }

  @Test
  void aBackupComesBackWholeOrNotAtAll() throws IOException {
    troupe(0, "zk create -p /kept/value old");
    assertThat(troupe(1, "zk backup ~/tree.bak")).contains("super-users", "--auth");
    long znodes = json("zk backup ~/tree.bak" + root).path("znodes").asLong();
    Path file = here.resolve("tree.bak");
    assertThat(here.toFile().list()).containsExactly("tree.bak");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(troupe(1, "zk restore ~/tree.bak")).contains("super-users");
    assertThat(troupe(1, "zk restore ~/tree.bak" + root)).contains("exists already");

    byte[] whole = piped(0, "zk backup -" + root, new byte[0]);
    Files.write(here.resolve("cut.bak"), Arrays.copyOf(whole, whole.length - 3));
    assertThat(troupe(1, "zk restore --check ~/cut.bak")).contains("cut.bak: the backup is cut");
    for (String top : troupe(0, "zk ls").lines().toList()) {
      troupe(top.equals("zookeeper") ? 2 : 0, "zk rm -r /" + top);
    }
    assertThat(json("zk restore --check ~/tree.bak").path("znodes").asLong()).isEqualTo(znodes);
    piped(0, "zk restore -" + root, whole);
    assertThat(json("zk get /kept/value").path("text").asText()).isEqualTo("old");
  }
}
