package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.AuroraNode;
import dev.troupe.cluster.testkit.TroupeCluster;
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
class SqlLogicTest {
  @Test
  void passesWhatNativeSqlitePasses() throws Exception {
    URL one = getClass().getResource("/test/select1.test");
    assertThat(one).as("the suite, which -Psoak adds").isNotNull();
    List<String> worse = new ArrayList<>();
    long[] sums = new long[5];
    try (JarFile suite = ((JarURLConnection) one.openConnection()).getJarFile();
        TroupeCluster cluster = TroupeCluster.ofVoters(3).with(AuroraNode::get).start()) {
      PostgresPort port = PostgresPort.bind(cluster.system(OutsideClientsTest.writer(cluster)), 0);
      List<String> names =
          suite.stream()
              .map(JarEntry::getName)
              .filter(name -> name.endsWith(".test"))
              .filter(Pattern.compile(System.getProperty("slt.files", "")).asPredicate())
              .filter(SqlLogicTest::isSampled)
              .sorted()
              .toList();
      for (String name : names) {
        long begin = System.nanoTime();
        byte[] text = suite.getInputStream(suite.getEntry(name)).readAllBytes();
        LogicScript script = new LogicScript(new String(text, UTF_8));
        try (Connection ours = PostgresPortTest.connect(port, "db");
            Connection peer = JDBC.createConnection("jdbc:sqlite::memory:", new Properties())) {
          Map<Integer, String> failed = script.run(ours);
          Map<Integer, String> peerFailed = script.run(peer);
          long[] counts = {
            1,
            script.size(),
            script.size() - failed.size(),
            script.size() - peerFailed.size(),
            (System.nanoTime() - begin) / 1_000_000
          };
          print(name, counts);
          Arrays.setAll(sums, it -> sums[it] + counts[it]);
          peerFailed.values().stream()
              .limit(10)
              .forEach(why -> System.out.println("  native: " + why));
          failed.keySet().removeAll(peerFailed.keySet());
          if (name.endsWith("slt_lang_createview.test")) {
            // Two temporary views, which Aurora refuses.
            failed.values().removeIf(why -> why.matches("(CREATE TEMP\\w*|DROP) VIEW view[23] .*"));
          }
          failed.values().stream().limit(10).forEach(why -> worse.add(name + ": " + why));
        }
      }
    }
    print(sums[0] + " files", sums);
    assertThat(worse).isEmpty();
    assertThat(sums[3]).as("what native SQLite passes").isGreaterThan(sums[1] * 99 / 100);
  }

  private static boolean isSampled(String name) {
    Matcher generated = Pattern.compile("slt_good_(\\d+)").matcher(name);
    return !generated.find()
        || Integer.parseInt(generated.group(1)) % Integer.getInteger("slt.every", 1) == 0;
  }

  private static void print(String what, long[] counts) {
    System.out.printf(
        "sqllogictest, %s: of %s records Aurora passes %s, native SQLite %s; %s ms%n",
        what, counts[1], counts[2], counts[3], counts[4]);
  }
}
