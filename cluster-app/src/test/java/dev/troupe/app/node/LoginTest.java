package dev.troupe.app.node;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.json.Json;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.node.http.AdminPortTest;
import dev.troupe.app.node.settings.InitTest;
import dev.troupe.app.place.Ports;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.StatusClient;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users who have only a login work with a node of {@code troupe init}. */
@Tag("slow")
@Tag("users")
class LoginTest {
  private static final Duration LIMIT = dilated(Duration.ofMinutes(1));

  @TempDir private static Path top;
  private static NodeRuntime node;

  @BeforeAll
  static void start() throws Exception {
    InitTest.run(0, "init 127.0.0.1 --base-port " + Ports.freeBase(1), "--out", top);
    node = AdminPortTest.startNode(top);
    add("ann", "--read gfs:/pub --write mapreduce,store,gfs:/home/ann");
    add("bob", "--write mapreduce,gfs:/home/bob");
    Files.writeString(top.resolve("text"), "to be or not to be\n");
    as("ann", 0, "gfs put @text /home/ann/text");
    as("bob", 0, "gfs put @text /home/bob/text");
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  private static void add(String user, String rights) {
    as("admin", 0, "users add %s %s --login @%1$s.login".formatted(user, rights));
    assertThat(
            InitTest.run(0, "login " + top.resolve(user + ".login"), "--folder", top.resolve(user)))
        .contains("logged in as " + user);
  }

  /** An @ stands for the test's folder. */
  private static String as(String user, int status, String line, String... more) {
    String[] words =
        Stream.of(
                Stream.of(line.replace("@", top + "/").split(" ", -1)),
                Stream.of(more),
                Stream.of("--config", top.resolve(user).toString()))
            .flatMap(some -> some)
            .toArray(String[]::new);
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    assertThat(TroupeCommand.commandLineFor(words).setOut(out).setErr(out).execute(words))
        .as("%s", said)
        .isEqualTo(status);
    return said.toString();
  }

  private static KnownCluster cluster(String user) {
    return AdminFile.cluster(AdminFile.in(top.resolve(user))).orElseThrow();
  }

  private static String content(String user, String path) throws IOException {
    as(user, 0, "gfs get -f " + path + " @got");
    return Files.readString(top.resolve("got"));
  }

  private static String page(String user, String path) throws IOException {
    HttpURLConnection http = NodeRoutes.open(cluster(user).places().get(0), path, LIMIT);
    try (InputStream in =
        http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
      return http.getResponseCode() + " " + new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void assumeSandbox() {
    Supplier<JsonNode> sandbox =
        () -> new StatusClient().ask(cluster("admin")).get(0).services().at("/mapreduce/sandbox");
    Await.until(() -> sandbox.get().isBoolean());
    assumeTrue(sandbox.get().asBoolean(), "bubblewrap does not work here");
  }

  @Test
  void filesOfAnySizeComeBack() throws IOException {
    for (int length : List.of(0, 1 << 20, (1 << 20) + 1, 2_500_000)) {
      byte[] bytes = new byte[length];
      new Random(length).nextBytes(bytes);
      Files.write(top.resolve("bytes"), bytes);
      as("ann", 0, "gfs put -f @bytes /home/ann/bytes");
      as("ann", 0, "gfs get -f /home/ann/bytes @back");
      assertThat(top.resolve("back")).hasBinaryContent(bytes);
    }
    assertThat(as("ann", 1, "gfs put @bytes /home/ann/bytes")).contains("is there already");
  }

  @Test
  void namesRecordsAndDeletionsWork() throws IOException {
    String lines = IntStream.range(0, 3_000).mapToObj(n -> n + "\n").collect(Collectors.joining());
    Files.writeString(top.resolve("lines"), lines);
    as("ann", 0, "gfs append --lines @lines /home/ann/n/records");
    assertThat(content("ann", "/home/ann/n/records")).isEqualTo(lines);
    as("ann", 0, "gfs append --plain @text @text /home/ann/n/plain");
    as("ann", 0, "gfs snapshot /home/ann/n /home/ann/copy");
    as("ann", 0, "gfs mv /home/ann/copy/plain /home/ann/copy/moved");
    as("ann", 0, "gfs rm -r /home/ann/copy");
    as("bob", 0, "gfs snapshot /home/bob/text /home/bob/gone");
    as("bob", 0, "gfs rm /home/bob/gone");
    assertThat(as("ann", 0, "gfs undelete --list"))
        .contains("/home/ann/copy")
        .doesNotContain("bob");
    as("ann", 0, "gfs undelete /home/ann/copy");
    assertThat(content("ann", "/home/ann/c*/moved")).isEqualTo("to be or not to be\n".repeat(2));
    assertThat(as("ann", 0, "gfs du -s /home/ann/copy")).contains("/home/ann/copy");
    assertThat(as("ann", 0, "gfs locations /home/ann/text")).contains("on n1");
    assertThat(as("ann", 0, "gfs df")).contains("serving");
    assertThat(as("ann", 5, "gfs fsck /home/ann/text --json")).contains("\"underReplicated\" : 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gfs ls /home",
        "gfs stat /home/bob/text",
        "gfs get /home/bob/text @stolen",
        "gfs get /home/*/text @stolen",
        "gfs put @text /pub/text",
        "gfs append --lines @text /pub/records",
        "gfs mv /home/ann/text /pub/text",
        "gfs snapshot /home/bob /home/ann/stolen",
        "gfs undelete /home/bob/gone --to /home/ann/stolen",
        "gfs purge /",
        "gfs rm -r /home",
        "gfs balance",
        "gfs put @text /.mapreduce/sort-0123456789abcdef/job.jar",
        "mr wordcount /home/bob/text /home/ann/stolen",
        "mr wordcount /home/ann/text /pub/words",
        "mr wordcount -D job.file.x=/home/bob/text /home/ann/text /home/ann/stolen",
        "mr pagerank --key k /home/bob/text /home/ann/stolen"
      })
  void otherFoldersAreRefused(String line) {
    if (line.startsWith("mr")) {
      assumeSandbox();
    }
    assertThat(as("ann", 1, line)).contains("permission denied");
  }

  @Test
  void aGuessedIdOpensNoFile() {
    try (GfsConnection ann = GfsConnection.throughNode(cluster("ann"));
        GfsConnection bob = GfsConnection.throughNode(cluster("bob"))) {
      FileStatus his = GfsConnection.await(bob.gfs().stat("/home/bob/text"));
      FileStatus forged =
          new FileStatus("/home/ann/text", his.fileId(), his.kind(), 5, 1, his.chunkSize(), 1, 0);
      assertThatThrownBy(() -> GfsConnection.await(ann.gfs().readAt(forged, 0, 5)))
          .hasMessageContaining("was replaced");

      as("ann", 0, "gfs put @text /home/ann/old");
      FileStatus old = GfsConnection.await(ann.gfs().stat("/home/ann/old"));
      as("ann", 0, "gfs put -f @ann.login /home/ann/old");
      assertThat(GfsConnection.await(ann.gfs().readAt(old, 0, 5)).utf8String()).isEqualTo("to be");
    }
  }

  @Test
  void aLoginHasItsRightsAtTheOtherPorts() throws IOException {
    as("ann", 0, "kv put a b --timeout 60");
    assertThat(as("bob", 1, "users add eve --admin")).contains("bob has no right");
    assertThat(as("bob", 1, "fs ls /")).contains("a login is not enough");
    assertThat(page("ann", "/page/files/path?path=/home"))
        .startsWith("200")
        .contains("/home/ann")
        .doesNotContain("bob");
    assertThat(page("ann", "/page/files/path?path=/home/bob")).startsWith("400");
    for (String key : List.of("head", "download")) {
      String of = "/page/files/" + key + "?path=";
      assertThat(page("bob", of + "/home/bob/text")).startsWith("200").contains("to be or not");
      for (String path :
          List.of("/home/bob/text", "/home/bob/none", "/home/ann/../bob/text", "/home")) {
        assertThat(page("ann", of + path))
            .startsWith("400")
            .doesNotContain("to be or not", "there is no");
      }
    }
  }

  @Test
  void aBackupOrRestoreOfAllIsRefusedOnceAndBeforeAnyWork() {
    as("admin", 0, "backup --only users @users");
    for (String line : List.of("backup --all @nightly", "restore @users")) {
      assertThat(as("ann", 1, line)).hasLineCount(1).contains("a login is not enough");
    }
    assertThat(top.resolve("nightly")).doesNotExist();
  }

  @Test
  void aLoginFollowsTheVotersAndAWrongOneIsNotKept() throws IOException {
    String text = Files.readString(top.resolve("bob.login"));
    Path wrong = Files.writeString(top.resolve("wrong.login"), text.replace("\"bob:", "\"bob:0"));
    assertThat(InitTest.run(1, "login " + wrong, "--folder", top.resolve("bob")))
        .contains("wrong user or secret");
    Files.writeString(wrong, text.replaceFirst("(?m)^[\\w+/]{64}\n", ""));
    assertThat(InitTest.run(2, "login " + wrong, "--folder", top.resolve("bob")))
        .contains("wrong.login is no login, or is damaged");
    as("bob", 0, "gfs ls /home/bob");

    // As a mail program and Notepad leave it, and with a voter that has gone.
    String mailed =
        "\uFEFF"
            + text.replace("hosts = [", "hosts = [\"127.0.0.9\", ").indent(2).replace("\n", "\r\n");
    Files.writeString(top.resolve("mailed.login"), mailed, StandardCharsets.UTF_16LE);
    InitTest.run(0, "login " + top.resolve("mailed.login"), "--folder", top.resolve("mailed"));
    assertThat(top.resolve("mailed/login.conf")).content().contains("[\"127.0.0.1\"]");
  }

  @Test
  void aJobRunsInASandboxAndOnlyItsUserSeesIt() throws IOException {
    assumeSandbox();
    String script = "sh -c 'cat side; cat %s/n1/key.pem >&2; true'".formatted(top);
    String json =
        as(
            "ann",
            0,
            "mr streaming --json --file @text#side /home/ann/text /home/ann/streamed --mapper",
            script);
    String job = Json.MAPPER.readTree(json.substring(json.indexOf('{'))).path("job").asText();
    assertThat(content("ann", "/home/ann/streamed/part-*")).startsWith("to be or not to be");
    assertThat(as("ann", 0, "mr logs " + job)).contains("key.pem: No such file");
    assertThat(as("ann", 0, "mr list")).contains(job);
    assertThat(page("ann", "/page/jobs/job?job=" + job)).contains("\"user\":\"ann\"");

    assertThat(as("bob", 0, "mr list")).doesNotContain(job);
    assertThat(page("bob", "/page/jobs/list")).startsWith("200").doesNotContain(job);
    assertThat(page("bob", "/page/jobs/logs?job=" + job)).startsWith("404");
    for (String command : List.of("status", "logs", "kill")) {
      assertThat(as("bob", 1, "mr " + command + " " + job)).contains("there is no job");
    }
  }

  @Test
  void aUserSeesHerQuotaAndHerPutsAndJobsEndAtIt() throws IOException {
    JsonNode own = Json.MAPPER.readTree(as("ann", 0, "gfs quota --json")).path("quotas");
    assertThat(own.findValuesAsText("path")).containsExactly("/home/ann");
    assertThat(own.get(0).path("bytes").asLong()).isGreaterThan(1 << 20);
    assertThat(as("ann", 1, "gfs quota clear /home/ann")).contains("needs an administrator");

    as("bob", 0, "gfs mkdir /home/bob/small");
    as("admin", 0, "gfs quota set /home/bob/small --bytes 5");
    assertThat(as("admin", 0, "users add dan --write gfs:/home/bob/small --quota 1GiB"))
        .contains("--quota does not apply to /home/bob/small");
    assertThat(as("bob", 1, "gfs put @text /home/bob/small/text"))
        .contains("the byte quota of /home/bob/small is 5 bytes");
    assertThat(audit("quota-set", "admin").map(line -> line.path("path").asText()))
        .containsOnlyOnce("/home/bob", "/home/bob/small");
    assertThat(as("bob", 1, "mr wordcount --file @text#side /home/bob/text /home/bob/small/out"))
        .as("the upload itself is refused")
        .containsPattern("/\\.mapreduce/\\S+: quota exceeded");
    assumeSandbox();
    assertThat(as("bob", 1, "mr wordcount /home/bob/text /home/bob/small/out"))
        .contains("quota of /home/bob/small")
        .doesNotContain(" times");
    assertThat(as("bob", 0, "gfs ls /home/bob/small")).doesNotContain("out");
  }

  @Test
  void anUploadThatBreaksOffFreesItsQuotaAtOnce() {
    as("ann", 0, "gfs mkdir /home/ann/broken");
    as("admin", 0, "gfs quota set /home/ann/broken --bytes 13MiB");
    try (GfsConnection ann = GfsConnection.throughNode(cluster("ann"))) {
      IntFunction<FileStatus> breakingAt =
          piece ->
              GfsConnection.await(
                  Source.range(1, 12)
                      .map(
                          number -> {
                            if (number == piece) {
                              throw new IllegalStateException("the disk is gone");
                            }
                            return ByteString.fromArray(new byte[1 << 20]);
                          })
                      .runWith(
                          ann.gfs()
                              .write("/home/ann/broken/a", new WriteOptions(false, 1, 1 << 20)),
                          ann.system()));
      assertThatThrownBy(() -> breakingAt.apply(12)).hasMessageContaining("the disk is gone");
      assertThat(breakingAt.apply(0).length()).isEqualTo(12 << 20);
    } finally {
      as("admin", 0, "gfs quota clear /home/ann/broken"); // another test lists her quotas
    }
  }

  @Test
  void onlyItsUserReadsTheRecordsThatAJobHasSkipped() throws IOException {
    assumeSandbox();
    Files.writeString(top.resolve("torn.csv"), "day,total\n1,3\n2\n3,4\n");
    as("ann", 0, "gfs put @torn.csv /home/ann/torn.csv");
    String said =
        as("ann", 0, "mr wordcount -D input.kind=csv -D job.skip-bad-records=true torn.csv mended");
    String lists = said.replaceFirst("(?s).*skipped records listed in (\\S+).*", "$1");
    assertThat(as("ann", 0, "gfs head " + lists)).contains("/home/ann/torn.csv", "line 3");
    assertThat(as("bob", 1, "gfs head " + lists)).doesNotContain("torn.csv");
  }

  @Test
  void aChainWritesATableWhoseLogCannotNameAnotherUsersFile() throws IOException {
    assumeSandbox();
    Files.writeString(top.resolve("sales.csv"), "day,total\n1,3\n2,4\n");
    as("ann", 0, "gfs put @sales.csv /home/ann/sales.csv");
    as(
        "ann",
        0,
        "mr convert --key day --to delta -D output.folders-by=day /home/ann/sales.csv /home/ann/t");
    assertThat(as("ann", 0, "gfs head /home/ann/t")).contains("total", "4");

    Files.writeString(
        top.resolve("entry"),
        """
        {"add":{"path":"/home/bob/text","partitionValues":{"day":"3"},"size":19,"modificationTime":1,"dataChange":true}}
        """);
    as("ann", 0, "gfs put @entry /home/ann/t/_delta_log/00000000000000000001.json");
    assertThat(as("ann", 1, "mr wordcount /home/ann/t /home/ann/stolen"))
        .contains("ann may not read /home/bob/text");
    assertThat(page("ann", "/page/files/head?path=/home/ann/t"))
        .contains("ann may not read /home/bob/text");
    assertThat(page("ann", "/page/files/head?path=/home/ann/t&version=0"))
        .contains("total", "\"4\"");
  }

  @Test
  void aRunWithoutAnOutputShowsItsRowsAndLeavesNothing() throws IOException {
    assumeSandbox();
    Files.writeString(
        top.resolve("Look.java"),
        """
        import dev.troupe.mapreduce.pipeline.*;
        public class Look extends Query {
          record Line(String first, int letters) {}
          public Output define(Inputs in) {
            var both = in.lines(0).union(in.lines(1));
            return both.map(line -> new Line(line.substring(0, 5), 2)).write(DELTA);
          }
        }
        """);
    String before = as("bob", 0, "gfs ls -R /home/bob");

    assertThat(as("bob", 0, "mr run @Look.java /home/bob/text /home/bob/text"))
        .containsIgnoringWhitespaces("first letters String Integer to be 2 to be 2");
    assertThat(as("bob", 0, "gfs ls -R /home/bob")).isEqualTo(before);
    assertThat(as("admin", 0, "gfs ls /.mapreduce")).doesNotContain("_temporary-bob");
    assertThat(as("bob", 0, "mr list"))
        .containsPattern("bob__\\S+ +done .* /home/bob/text.*\\n  step 1 +done");
    assertThat(as("ann", 0, "mr list")).doesNotContain("bob__");
  }

  @Test
  void aRemovalEndsTheJobAndTheLoginAndTheNextOfThatNameHasNeither() throws IOException {
    assumeSandbox();
    add("cat", "--read gfs:/home/ann --write mapreduce,gfs:/home/cat");
    as("cat", 0, "mr streaming --background /home/ann/text /home/cat/out --mapper", "sleep 600");
    as("admin", 0, "users remove cat");
    Await.value(
        "her job ends",
        Await.LIMIT,
        () -> as("admin", 0, "mr list"),
        jobs -> jobs.contains("its user cat was removed"));
    assertThat(as("cat", 1, "mr list")).contains("refuses this login");

    assertThat(as("admin", 0, "users add cat --write mapreduce,gfs:/home/ann --login @kit.login"))
        .contains("has the id cat--", "cat can read what is in /home/ann already");
    InitTest.run(0, "login " + top.resolve("kit.login"), "--folder", top.resolve("kit"));
    String old = audit("job-start", "cat").findFirst().orElseThrow().path("job").asText();
    assertThat(as("kit", 0, "mr list")).doesNotContain(old);
    assertThat(as("kit", 1, "mr logs " + old)).contains("there is no job");
    assertThat(as("kit", 0, "mr streaming --background text kits-out --mapper", "true"))
        .containsPattern("cat--[0-9a-f]{8}__");
  }

  @Test
  void aModeHoldsForCommandsThePageAndJobs() throws IOException {
    add("gus", "--write mapreduce,gfs:/team");
    add("hal", "--write mapreduce,gfs:/team --read gfs");
    as("gus", 0, "gfs put @text /team/secret");
    as("gus", 0, "gfs put @text /team/own/text");
    as("gus", 0, "gfs put @text /team/open");
    as("gus", 0, "gfs append --lines @text /team/records");
    try (GfsConnection files = GfsConnection.open(cluster("admin"))) {
      Gfs gus = files.gfs().onBehalfOf(new Requester("gus", true, -1));
      for (String path : List.of("secret", "records", "own")) {
        GfsConnection.await(gus.setPermission("/team/" + path, 0700));
      }
    }
    as("gus", 0, "gfs put -f @text /team/secret");
    as("hal", 0, "gfs put -f @text /team/open");
    assertThat(content("admin", "/team/secret")).isEqualTo(content("gus", "/team/secret"));
    for (String line :
        List.of(
            "gfs get /team/secret @stolen",
            "gfs get /team/records @stolen",
            "gfs get /team/own/text @stolen",
            "gfs put -f @text /team/secret",
            "gfs append --plain @text /team/secret",
            "gfs append --lines @text /team/records",
            "gfs rm -r /team/own",
            "gfs ls /.mapreduce")) {
      assertThat(as("hal", 1, line)).as(line).containsIgnoringCase("permission denied");
    }
    for (String key : List.of("head", "download")) {
      assertThat(page("hal", "/page/files/" + key + "?path=/team/secret"))
          .contains("hal may not read");
      assertThat(page("gus", "/page/files/" + key + "?path=/team/secret")).contains("to be");
    }
    assumeSandbox();
    for (String job :
        List.of(
            "/team/secret /team/out",
            "/team/open /team/own/out",
            "-D job.file.x=/team/secret /team/open /team/out")) {
      assertThat(as("hal", 1, "mr wordcount " + job)).as(job).contains("hal may not");
    }
    as("gus", 0, "mr wordcount /team/secret /team/own/out");
  }

  @Test
  void aNewUserOfANameGetsNoLeftoversUnasked() {
    String again = "users add fay --write gfs:/home/fay";
    add("fay", "--write gfs:/home/fay");
    as("fay", 0, "gfs put @text text");
    as("admin", 0, "users remove fay");
    assertThat(as("admin", 1, again)).contains("gfs:/home/fay has files");
    as("admin", 0, "gfs rm /home/fay/text");
    assertThat(as("admin", 1, again)).contains("troupe gfs purge /home/fay");
    as("admin", 0, "users add fay --write store");
    assertThat(as("admin", 1, "users set fay --read gfs:/home/fay")).contains("has deleted files");
    as("admin", 0, "users set fay --read gfs:/home/fay --with-files");
    as("admin", 0, "users remove fay");
    as("admin", 0, "gfs purge /home/fay");
    as("admin", 0, again);
  }

  private static Stream<JsonNode> audit(String action, String user) throws IOException {
    String array =
        "[" + String.join(",", as("admin", 0, "audit --since 1h").lines().toList()) + "]";
    return Json.MAPPER
        .readTree(array)
        .valueStream()
        .filter(line -> line.path("action").asText().equals(action))
        .filter(line -> line.path("user").asText().equals(user));
  }

  @Test
  void relativePathsBeginAtHomeAndDeletedFoldersAreAudited() throws IOException {
    as("bob", 0, "gfs mkdir a/b");
    as("bob", 0, "gfs put @text a");
    as("bob", 0, "gfs snapshot a/text a/copy");
    as("bob", 0, "gfs mv a/cop* ./a/b");
    assertThat(content("bob", "a/*/copy")).isEqualTo("to be or not to be\n");
    assertThat(as("bob", 0, "gfs ls")).contains("/home/bob/a", "/home/bob/text");
    assertThat(as("bob", 2, "gfs rm -r .")).contains("if you mean /home/bob");
    as("bob", 0, "gfs rm -r a/text a/b");
    as("bob", 1, "gfs rm -r ../ann");
    as("admin", 0, "gfs rm -r /home/bob/a");

    assertThat(audit("folder-delete", "bob"))
        .extracting(line -> line.path("path").asText() + " " + line.path("from").asText())
        .containsExactly("/home/bob/a/b 127.0.0.1");
    assertThat(audit("folder-delete", "admin"))
        .extracting(line -> line.path("path").asText() + " " + line.path("from").asText())
        .containsExactly("/home/bob/a 127.0.0.1");
    assertThat(audit("user-add", "admin").map(Object::toString))
        .anyMatch(line -> line.contains("gfs:/home/bob"));
    assertThat(as("bob", 1, "audit")).contains("bob has no right");
  }

  @Test
  void aChainsOutputIsRefusedBeforeItsFirstStep() {
    assertThat(as("bob", 1, "mr pagerank text /pub/ranks"))
        .contains("bob may not write /pub/ranks");
    assertThat(as("bob", 0, "mr list")).doesNotContain("bob__");
  }
}
