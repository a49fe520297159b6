package dev.troupe.app.node.http;

import static dev.troupe.app.node.HeldJob.MARKUP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.CommonestWords;
import dev.troupe.app.node.HeldJob;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.BuildInfo;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.Key;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.testing.Await;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.Guests;
import dev.troupe.vmft.VmNode;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user's way through the page in Chromium, on a voter and a node without a vote. Each view is
 * also checked at a phone's width. With {@code -Dpage.screenshots=true}, screenshots are left in
 * {@code target/page}.
 */
@Tag("slow")
@Tag("node")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class PageInBrowserTest {

  private static final String SETTINGS =
      """
      troupe.node.with = [craq, aurora, vm]
      troupe.aurora.volume { groups = 2, kept-free = 16 MiB, writer-timeout = 10s, call-timeout = 60s }
      troupe.aurora.sql { unavailable-after = 60s, silent-after = 10s }
      troupe.vm { failure-timeout = 5s, call-timeout = 60s }
      troupe.craq { chains = 4, lease = 3s, call-timeout = 60s, kept-free = 16 MiB }
      troupe.gfs.replication = 2
      troupe.mapreduce { slots = 1, stall-timeout = 1s, slow-least = 1s, worker-timeout = 10s }
      """;

  private static final String ODD = "<img src=x onerror=alert(1)> 50% a+b&path=#?\"'";

  /** Finds the words of the table of nodes that lie on two lines. */
  private static final String BROKEN_WORDS =
      """
      [...document.querySelector('table').querySelectorAll('td, td *')]
        .flatMap(it => [...it.childNodes]).filter(it => it.nodeType === Node.TEXT_NODE)
        .flatMap(text => [...text.data.matchAll(/\\S+/g)].filter(word => {
          const range = new Range();
          range.setStart(text, word.index);
          range.setEnd(text, word.index + word[0].length);
          return range.getClientRects().length > 1;
        }).map(word => word[0]))""";

  private static final int CHUNK = 64 << 10;
  private static final Path SCREENSHOTS = Path.of("target", "page");

  @TempDir Path folder;
  private NodesInThisJvm nodes;
  private Browser browser;
  private Gfs gfs;

  @Test
  void showsTheClusterFilesAndJobs() throws Exception {
    Browser.require();
    Files.createDirectories(SCREENSHOTS);
    NodesInThisJvm.configure(folder, SETTINGS);
    nodes = NodesInThisJvm.prepare(folder, 1, 1);
    nodes.remember();
    try (Browser opened = new Browser(folder.resolve("driver.log"))) {
      browser = opened;
      nodes.start(0);
      nodes.start(1);
      nodes.awaitReady(0, 1);
      nodes.awaitReady(1, 1);
      gfs = GfsNode.get(nodes.system(0)).client();
      clusterAndEmptyViews();
      files();
      aTableWithTwoVersions();
      cellsStayText();
      aResultInParts();
      textsAndDownloads();
      filesThatAreDamagedOrHuge();
      chains();
      aurora();
      guests();
      jobWithABackupAndALostWorker();
      failedJob();
      pipeline();
      browser.follow("ZooKeeper");
      browser.awaitText("znodes", "Children");
      nodeThatHasGone();
      // The browser reports each answer but 200 and each refused connection, and /tree has no icon.
      assertThat(browser.complaints())
          .allMatch(line -> line.contains("Failed to load resource") || line.contains("favicon"));
    } finally {
      nodes.stop();
    }
  }

  private void open(int node, String view) {
    Place place = nodes.places().get(node);
    browser.open(place.page() + view);
  }

  private void clusterAndEmptyViews() throws IOException {
    open(0, "");
    browser.awaitText("served by n1", "all is well", "2 of 2", "no vote", "free", "Leaders");
    BuildInfo build = BuildInfo.current();
    browser.awaitText(
        build.version().orElseThrow(),
        build.commit().orElse(""),
        "format " + build.format().orElseThrow());
    check("cluster");
    browser.resize(1400, 900);
    assertThat(browser.eval(BROKEN_WORDS)).isEmpty();
    browser.follow("w1");
    browser.awaitText("served by w1", "all is well");
    browser.block("*/page/*");
    browser.awaitText("w1 does not answer", "Open this page on n1");
    assertThat(browser.text()).doesNotContain("all is well");
    check("silent");
    browser.block();
    browser.awaitText("all is well");
    browser.follow("Jobs");
    browser.awaitText("No jobs yet");
    check("no-jobs");
    browser.follow("Files");
    browser.awaitText("This folder is empty");
    open(1, "#jobs?job=none");
    browser.awaitText("Nothing to show", "there is no job none");
    check("missing");
    open(1, "#files?path=/<b>none");
    browser.awaitText("there is no /<b>none");
    open(1, "#none");
    browser.awaitText("w1 has no such panel");
  }

  private void files() throws IOException {
    for (int i = 0; i < 120; i++) {
      await(gfs.mkdirs(String.format(Locale.ROOT, "/%s/%s%03d", ODD, ODD, i)));
    }
    String file = "w".repeat(200) + "\u202etxt.exe";
    await(
        Source.repeat(ByteString.fromArray(new byte[CHUNK]))
            .take(101)
            .runWith(
                gfs.write("/" + ODD + "/" + file, WriteOptions.create().withChunkSize(CHUNK)),
                nodes.system(0)));
    open(1, "#files");
    browser.follow(ODD + "/");
    browser.awaitText(ODD + "099/");
    assertThat(browser.count("tbody tr")).isEqualTo(100);
    backKeepsThePlace(ODD + "090/");
    browser.follow("Next entries");
    browser.awaitText(ODD + "100/");
    assertThat(browser.count("tbody tr")).isEqualTo(21);
    check("folder");
    browser.follow("w".repeat(200) + "\\u202etxt.exe");
    browser.awaitText("6,619,136 bytes", "Next chunks", "neither text nor a table");
    assertThat(browser.count("tbody tr")).isEqualTo(100);
    check("file");
    browser.follow("Next chunks");
    browser.awaitText("6,553,600", "Previous chunks", "n1");
    assertThat(browser.count("tbody tr")).isEqualTo(1);
  }

  private void backKeepsThePlace(String link) {
    browser.focus(link);
    int offset = browser.eval("scrollY").asInt();
    assertThat(offset).isPositive();
    browser.follow(link);
    browser.awaitText("This folder is empty");
    browser.eval("history.back()");
    browser.awaitText("Next entries");
    assertThat(browser.eval("scrollY").asInt()).isEqualTo(offset);
    assertThat(browser.focused()).isEqualTo(link);
  }

  /** The first request for the content fails, and a file arrives before the focused one. */
  private void aResultInParts() throws IOException {
    await(gfs.writeString("/parts/part-r-00001", "first\n"));
    await(gfs.writeString("/parts/part-r-00002", "second\n"));
    browser.block("*/files/head*");
    open(1, "#files?path=/parts");
    browser.awaitText("No content");
    browser.block();
    browser.focus("part-r-00001");
    await(gfs.writeString("/parts/part-r-00000", ""));
    browser.awaitText("first\nsecond", "part-r-00000");
    assertThat(browser.focused()).isEqualTo("part-r-00001");
    check("parts");
  }

  /** Its screenshot is the manual's picture. */
  private void aTableWithTwoVersions() throws IOException {
    String csv =
        """
        order,day,shop,product,quantity,total,coupon
        10411,2026-12-01,north,green tea,3,13.50,
        10412,2026-12-01,harbour,coffee beans,2,23.80,WINTER
        10413,2026-12-01,south,cocoa,8,50.00,
        """;
    Path local = folder.resolve("sales");
    Commands commands = new Commands(folder);
    String source = Files.writeString(folder.resolve("sales.csv"), csv).toString();
    commands.run(
        ExitCode.OK,
        "mr",
        "convert",
        "--local",
        "--to=delta",
        "--type=total=decimal(9,2)",
        source,
        local.toString());
    try (Stream<Path> files = Files.list(local)) {
      Path part = files.filter(it -> it.toString().endsWith(".parquet")).findAny().orElseThrow();
      Files.writeString(
          local.resolve("_delta_log/00000000000000000001.json"),
          """
          {"commitInfo":{"operation":"WRITE"}}
          {"add":{"path":"again.parquet","partitionValues":{},"size":%s,"modificationTime":1,"dataChange":true}}
          """
              .formatted(Files.size(Files.copy(part, local.resolve("again.parquet")))));
    }
    commands.run(ExitCode.OK, "gfs", "put", "-r", local.toString(), "/sales");

    open(1, "#files?path=/sales");
    browser.awaitText("quantity", "BigDecimal", "23.80", "6 rows", "Version 1", "WRITE");
    assertThat(browser.count(".rows .missing")).isEqualTo(4);
    check("table");
    browser.follow("Version 0");
    browser.awaitText("Rows of version 0", "3 rows");
  }

  private void cellsStayText() throws IOException {
    await(gfs.writeString("/odd.csv", "id,#<img>\n" + "9007199254740993,<img src=x>\n".repeat(30)));
    open(1, "#files?path=/odd.csv");
    browser.awaitText("#<img>", "9007199254740993", "<img src=x>", "The first 20 rows");
    check("cells");
  }

  private void textsAndDownloads() throws Exception {
    String text = "<script>document.title = 'ran'</script>\n." + "é".repeat(600_000);
    await(gfs.writeString("/a b.html", text));
    open(1, "#files?path=/a+b.html");
    browser.awaitText("<script>document.title", "The first 32.0");
    assertThat(browser.text()).as("no half of a letter").doesNotContain("\ufffd");
    check("text");
    Path saved = Files.createDirectory(folder.resolve("downloads")).resolve("a b.html");
    browser.downloadTo(saved.getParent());
    browser.follow("Download");
    Await.until(() -> Files.exists(saved));
    assertThat(Files.readString(saved).equals(text)).isTrue();

    Files.delete(saved);
    open(1, "page/files/download?path=/a+b.html"); // as if from the address bar
    Await.until(() -> Files.exists(saved));
    assertThat(browser.eval("document.title").asText()).isEqualTo("a b.html · Troupe");
  }

  /** The rows of the packed file have 315 MB. */
  private void filesThatAreDamagedOrHuge() throws IOException {
    await(gfs.writeString("/cut.parquet", "PAR1 and no more"));
    open(1, "#files?path=/cut.parquet");
    browser.awaitText("No rows: ", "Download");
    ByteArrayOutputStream row = new ByteArrayOutputStream();
    try (OutputStream packed = new GZIPOutputStream(row)) {
      packed.write(("{\"a\":\"" + "x".repeat(15_000_000) + "\"}\n").getBytes(UTF_8));
    }
    await(
        Source.repeat(ByteString.fromArray(row.toByteArray()))
            .take(21)
            .runWith(gfs.write("/huge.jsonl.gz", WriteOptions.create()), nodes.system(0)));
    open(1, "#files?path=/huge.jsonl.gz");
    browser.awaitText("need more than 256 MB");
    check("huge");
  }

  private void chains() throws IOException {
    await(CraqNode.get(nodes.system(0)).client().set(Key.of("k"), new byte[99]));
    browser.follow("Chains");
    browser.awaitElement(".heading .good");
    browser.awaitText("Head to tail", "w1", "100\u00a0B");
    assertThat(browser.count("tbody tr")).as("two nodes and four chains").isEqualTo(6);
    check("chains");
  }

  private void aurora() throws IOException {
    new Commands(folder).run(ExitCode.OK, "sql", "CREATE TABLE t AS VALUES (1)");
    browser.follow("Aurora");
    browser.awaitElement(".heading .good");
    browser.awaitText("VDL", "following", "12 complete");
    assertThat(browser.count("tbody tr")).as("a replica, two nodes, twelve segments").isEqualTo(15);
    check("aurora");
  }

  private void guests() throws IOException {
    browser.follow("Guests");
    browser.awaitText("No guests");
    check("no-guests");
    Guests guests = VmNode.get(nodes.system(0)).guests();
    await(guests.run(GuestSpec.of("counter", 0), WasmLoader.counter()));
    browser.awaitElement("td .good");
    browser.awaitText("counter", "1 protected", "127.0.0.1:");
    check("guests");
  }

  /** With one slot left no backup task can begin, so each further attempt is a re-run. */
  private void failedJob() throws IOException {
    browser.open(submit("no path", "/failed"));
    browser.awaitText("Failure", "thrown " + MARKUP, "HeldJob$Waiting.map(HeldJob.java:");
    browser.awaitElement(".track .failed.rerun");
    browser.awaitElement(".logs a");
    check("failed");
    browser.follow("map-00000");
    browser.awaitText("Task logs", "printed " + MARKUP);
    check("task");
    browser.follow("Jobs");
    browser.awaitText(MARKUP + ": /failed-in → /failed", MARKUP + ": /held-in → /held");
  }

  private void pipeline() throws IOException {
    await(gfs.writeString("/words", "a\nb\nc\na\nb\n"));
    String job = CommonestWords.class.getName();
    browser.focus("/failed-in");
    new Commands(folder)
        .run(
            ExitCode.OK,
            "mr",
            "run",
            "--jar",
            jar(),
            "--job",
            job,
            "-Djob.reducers=4",
            "/words",
            "/top");
    browser.awaitText("CommonestWords: /words → /top", "Step 1 · Step 2");
    assertThat(browser.count("tbody tr")).as("two jobs and the pipeline").isEqualTo(3);
    assertThat(browser.focused()).isEqualTo("/failed-in");
    check("jobs");
    String id = browser.eval("document.querySelector('tbody a').textContent").asText();
    browser.follow(id);
    browser.awaitElement(".heading .good");
    String rows =
        "[...document.querySelectorAll('td[data-title^=Rows]')].map(it => it.textContent).join()";
    assertThat(browser.eval(rows).asText()).isEqualTo("5,3,3,2");
    check("pipeline");
    browser.follow("Step 1");
    browser.awaitElement(".track .bar");
    browser.awaitText("Jobs / " + id + " / ", "stage 1 of 2");
    browser.follow(id);
    browser.follow("/top");
    browser.awaitText("times", "2 rows");
  }

  private void jobWithABackupAndALostWorker() throws Exception {
    Path gate = folder.resolve("gate");
    browser.open(submit(gate.toString(), "/held"));
    browser.awaitElement(".track .backup");
    Await.until(() -> browser.count(".track .running") == 2);
    browser.awaitText("mapping", "0 of 1");
    check("running");
    browser.eval("getSelection().selectAllChildren(document.querySelector('h1'))");
    nodes.stop(1);
    browser.awaitElement(".track .lost[title*='on w1']");
    assertThat(browser.eval("String(getSelection())").asText())
        .as("a selection outlasts the updates")
        .contains("Jobs / ");
    browser.eval("getSelection().empty()");
    Files.createFile(gate);
    browser.awaitElement(".heading .good");
    browser.awaitText("counted " + MARKUP, "9,223,372,036,854,775,807", "lost with its worker");
    assertThat(browser.count(".track .running")).isZero();
    check("done");
    browser.follow("/held");
    browser.awaitText("part-r-00000");
  }

  private void nodeThatHasGone() throws Exception {
    open(0, "");
    browser.awaitText("w1 does not answer");
    nodes.stop(0);
    browser.awaitText("n1 does not answer. Trying again", "troupe page finds a node", "Leaders");
    check("stale");
  }

  /** Returns the address that the command prints. */
  private String submit(String line, String output) throws IOException {
    await(gfs.writeString(output + "-in", line + "\n"));
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said, true);
    String[] words = {
      "mr",
      "run",
      "--jar",
      jar(),
      "--job",
      HeldJob.class.getName(),
      output + "-in",
      output,
      "--background",
      "-Djob.reducers=1",
      "--data=" + folder
    };
    int status = MainInThisJvm.run(both, both, words);
    assertThat(status).as("%s", said).isZero();
    Matcher address = Pattern.compile("http://\\S+").matcher(said.toString());
    assertThat(address.find()).as("%s", said).isTrue();
    return address.group();
  }

  private String jar() throws IOException {
    Path jar = folder.resolve("job.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> type :
          List.of(
              HeldJob.class,
              HeldJob.Waiting.class,
              CommonestWords.class,
              CommonestWords.Word.class)) {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(name));
        try (InputStream in = type.getResourceAsStream("/" + name)) {
          in.transferTo(out);
        }
      }
    }
    return jar.toString();
  }

  /**
   * What holds for every view: in the dark on a narrow phone, and in the light on a wide screen.
   */
  private void check(String view) throws IOException {
    for (int width : List.of(320, 1200)) {
      browser.resize(width, width == 320 ? 1400 : 900);
      browser.prefer(width == 320 ? "dark" : "light");
      browser.screenshot(SCREENSHOTS.resolve(view + "-" + width + ".png"));
      String overflow =
          "document.documentElement.scrollWidth - document.documentElement.clientWidth";
      assertThat(browser.eval(overflow).asInt()).as("%s at %s px", view, width).isNotPositive();
    }
    assertThat(browser.count("main img, main script")).as("markup in %s", view).isZero();
    assertThat(browser.text()).doesNotContain("undefined", "NaN", "[object");
    String foreign =
        "performance.getEntriesByType('resource').map(it => it.name)"
            + ".filter(it => !it.startsWith(location.origin))";
    assertThat(browser.eval(foreign)).isEmpty();
  }

  private static void await(CompletionStage<?> stage) {
    stage.toCompletableFuture().join();
  }
}
