package dev.troupe.gfs.webhdfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Hadoop's published contract tests, through its own client. */
@Timeout(600)
@Tag("cluster")
class HadoopContractTest {

  private static final Path NOT_PASSED = Path.of("src/test/resources/contract-not-passed.txt");
  private static final String PASSED = "passed";

  /**
   * The client's {@code create} returns before the server has its request. So HDFS passes or skips
   * these by chance, as its DataNode or the test's look at the NameNode is quicker.
   */
  private static final List<String> RACES =
      List.of(
          "Create.testCreatedFileIsImmediatelyVisible", "Create.testCreatedFileIsVisibleOnFlush");

  @Test
  @Tag("slow")
  void allPassButTheNamedOnes() throws IOException {
    SortedMap<String, String> notPassed = onGfs();
    assertThat(notPassed).hasSizeGreaterThan(300);
    notPassed.values().removeIf(PASSED::equals);
    notPassed.forEach((test, reason) -> System.out.println(test + ": " + reason));
    List<String> named =
        Files.readAllLines(NOT_PASSED).stream().filter(line -> line.matches("\\w.*")).toList();

    assertThat(notPassed.keySet())
        .as("the tests of %s; this test's output has the reasons", NOT_PASSED)
        .containsExactlyInAnyOrderElementsOf(named);
  }

  @Test
  @Tag("soak")
  void gfsPassesWhatHdfsPasses(@TempDir Path folder) throws IOException {
    SortedMap<String, String> hdfs = onHdfs(folder);
    SortedMap<String, String> gfs = onGfs();

    System.out.printf("%-20s %6s %6s %6s%n", "suite", "tests", "GFS", "HDFS");
    Stream.concat(
            gfs.keySet().stream().map(test -> test.substring(0, test.indexOf('.') + 1)).distinct(),
            Stream.of(""))
        .forEach(
            suite ->
                System.out.printf(
                    "%-20s %6d %6d %6d%n",
                    suite.isEmpty() ? "all" : suite.replace(".", ""),
                    gfs.keySet().stream().filter(test -> test.startsWith(suite)).count(),
                    passed(gfs, suite).size(),
                    passed(hdfs, suite).size()));
    hdfs.forEach(
        (test, result) -> {
          if (!result.equals(PASSED) || !PASSED.equals(gfs.get(test))) {
            System.out.printf("%s%n  GFS:  %s%n  HDFS: %s%n", test, gfs.get(test), result);
          }
        });
    hdfs.keySet().removeAll(RACES);
    assertThat(passed(gfs, "")).containsAll(passed(hdfs, ""));
  }

  private static List<String> passed(Map<String, String> results, String suite) {
    return results.keySet().stream()
        .filter(test -> test.startsWith(suite) && results.get(test).equals(PASSED))
        .toList();
  }

  private static SortedMap<String, String> onGfs() {
    try (Nodes nodes = new Nodes(1)) {
      return run(HadoopClients.uri(nodes.port(0)));
    }
  }

  private static SortedMap<String, String> onHdfs(Path folder) throws IOException {
    Configuration conf = new Configuration();
    conf.setInt("dfs.namenode.fs-limits.min-block-size", 0); // as Hadoop's own runs have it
    try (MiniDFSCluster hdfs =
        new MiniDFSCluster.Builder(conf, folder.toFile()).numDataNodes(1).build()) {
      hdfs.waitActive();
      FileSystem admin = hdfs.getFileSystem();
      admin.setPermission(new org.apache.hadoop.fs.Path("/"), new FsPermission("777"));
      URI uri = URI.create("webhdfs://127.0.0.1:" + hdfs.getNameNode().getHttpAddress().getPort());
      SortedMap<String, String> results = run(uri);
      HadoopClientTest.assertChecksums(HadoopClients.of(uri, "alice", Map.of()));
      return results;
    }
  }

  /** What has become of each test. One with parameters has passed if it has with all of them. */
  private static SortedMap<String, String> run(URI fileSystem) {
    HadoopSuites.target = fileSystem;
    SortedMap<String, String> results = new TreeMap<>();
    var suites =
        Stream.of(HadoopSuites.class.getDeclaredClasses())
            .sorted(Comparator.comparing(Class::getName))
            .map(DiscoverySelectors::selectClass)
            .toList();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(suites).build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                String text = result.getThrowable().map(HadoopContractTest::reason).orElse(PASSED);
                if (test.isTest() || !text.equals(PASSED)) {
                  results.merge(
                      name(test), text, (first, next) -> first.equals(PASSED) ? next : first);
                }
              }
            });
    return results;
  }

  private static String name(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource method
        ? method.getJavaClass().getSimpleName() + "." + method.getMethodName()
        : test.getDisplayName() + ".";
  }

  private static String reason(Throwable failure) {
    String text = failure.toString().replaceAll("\\s+", " ");
    return text.substring(0, Math.min(text.length(), 250));
  }
}
