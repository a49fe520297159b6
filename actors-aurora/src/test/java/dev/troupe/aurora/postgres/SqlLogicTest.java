package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import java.io.PrintStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.sqlite.JDBC;

/**
 * SQLite's suite sqllogictest through pgjdbc and three nodes, beside native SQLite. Its 622 files
 * come with the profile soak. {@code -Dslt.files=REGEX} chooses among their names, and {@code
 * -Dslt.every=N} takes the first and each Nth generated file of each folder, and all others.
 */
@Tag("soak")
@Tag("cluster")
class SqlLogicTest {
  /** It grows by a line for each file, because Maven shows a test's output only at its end. */
  private static final String REPORT = "target/sqllogictest.txt";

  private static final Pattern GENERATED = Pattern.compile("slt_good_(\\d+)");

  private final List<String> worse = new ArrayList<>();

  /** Records, those that Aurora passes, those that native SQLite passes, and milliseconds. */
  private final long[] sums = new long[4];

  @Test
  void passesWhatNativeSqlitePasses() throws Exception {
    URL one = getClass().getResource("/test/select1.test");
    assertThat(one).as("the suite, which -Psoak adds").isNotNull();
    try (JarFile suite = ((JarURLConnection) one.openConnection()).getJarFile();
        PrintStream report = new PrintStream(REPORT, UTF_8);
        TroupeCluster cluster = TroupeCluster.ofVoters(3).with(AuroraNode::get).start()) {
      PostgresPort port = PostgresPort.bind(cluster.system(OutsideClientsTest.writer(cluster)), 0);
      List<String> names =
          suite.stream().map(JarEntry::getName).filter(SqlLogicTest::isChosen).sorted().toList();
      for (String name : names) {
        byte[] text = suite.getInputStream(suite.getEntry(name)).readAllBytes();
        compare(name, new LogicScript(new String(text, UTF_8)), port, report);
      }
      print(report, names.size() + " files", sums);
    }
    assertThat(worse).isEmpty();
    assertThat(sums[2]).as("what native SQLite passes").isGreaterThan(sums[0] * 99 / 100);
  }

  private static boolean isChosen(String name) {
    Matcher generated = GENERATED.matcher(name);
    int number = generated.find() ? Integer.parseInt(generated.group(1)) : 0;
    return name.endsWith(".test")
        && number % Integer.getInteger("slt.every", 1) == 0
        && Pattern.compile(System.getProperty("slt.files", "")).matcher(name).find();
  }

  private void compare(String name, LogicScript script, PostgresPort port, PrintStream report)
      throws Exception {
    long begin = System.nanoTime();
    try (Connection ours = PostgresPortTest.connect(port, "db");
        Connection peer = JDBC.createConnection("jdbc:sqlite::memory:", new Properties())) {
      Map<Integer, String> failed = script.run(ours);
      Map<Integer, String> peerFailed = script.run(peer);
      long all = script.size();
      long millis = (System.nanoTime() - begin) / 1_000_000;
      long[] counts = {all, all - failed.size(), all - peerFailed.size(), millis};
      print(report, name, counts);
      Arrays.setAll(sums, it -> sums[it] + counts[it]);
      failed.values().stream().limit(10).forEach(why -> report.println("  Aurora: " + why));
      peerFailed.values().stream().limit(10).forEach(why -> report.println("  native: " + why));

      failed.keySet().removeAll(peerFailed.keySet());
      if (name.endsWith("slt_lang_createview.test")) {
        // Two temporary views, which Aurora refuses.
        failed.values().removeIf(why -> why.matches("(CREATE TEMP\\w*|DROP) VIEW view[23] .*"));
      }
      failed.values().stream().limit(10).forEach(why -> worse.add(name + ": " + why));
    }
  }

  private static void print(PrintStream report, String what, long[] counts) {
    report.printf(
        "%s: of %s records Aurora passes %s, native SQLite %s; %s ms%n",
        what, counts[0], counts[1], counts[2], counts[3]);
  }
}
