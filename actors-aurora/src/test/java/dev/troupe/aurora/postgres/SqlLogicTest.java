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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.sqlite.JDBC;

/**
 * SQLite's suite sqllogictest through pgjdbc and three nodes, beside native SQLite. Its 622 files
 * come with the profile soak. {@code -Dslt.files=REGEX} chooses among their names, and {@code
 * -Dslt.every=N} takes each Nth of those, beginning with number {@code slt.first}.
 */
@Tag("soak")
class SqlLogicTest {
  @Test
  void passesWhatNativeSqlitePasses() throws Exception {
    URL one = getClass().getResource("/test/select1.test");
    assertThat(one).as("the suite, which -Psoak adds").isNotNull();
    List<String> worse = new ArrayList<>();
    long[] sums = new long[4];
    try (JarFile suite = ((JarURLConnection) one.openConnection()).getJarFile();
        TroupeCluster cluster = TroupeCluster.ofVoters(3).with(AuroraNode::get).start()) {
      PostgresPort port = PostgresPort.bind(cluster.system(OutsideClientsTest.writer(cluster)), 0);
      List<String> names =
          suite.stream()
              .map(JarEntry::getName)
              .filter(name -> name.endsWith(".test"))
              .filter(Pattern.compile(System.getProperty("slt.files", "")).asPredicate())
              .sorted()
              .toList();
      int every = Integer.getInteger("slt.every", 1);
      for (int i = Integer.getInteger("slt.first", 0); i < names.size(); i += every) {
        String name = names.get(i);
        byte[] text = suite.getInputStream(suite.getEntry(name)).readAllBytes();
        LogicScript script = new LogicScript(new String(text, UTF_8));
        try (Connection ours = PostgresPortTest.connect(port, "db");
            Connection peer = JDBC.createConnection("jdbc:sqlite::memory:", new Properties())) {
          Map<Integer, String> failed = script.run(ours);
          Map<Integer, String> peerFailed = script.run(peer);
          long[] counts = {
            1, script.size(), script.size() - failed.size(), script.size() - peerFailed.size()
          };
          print(name, counts);
          Arrays.setAll(sums, it -> sums[it] + counts[it]);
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

  private static void print(String what, long[] counts) {
    System.out.printf(
        "sqllogictest, %s: of %s records Aurora passes %s, native SQLite %s%n",
        what, counts[1], counts[2], counts[3]);
  }
}
