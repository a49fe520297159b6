package dev.troupe.craq.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.craq.CraqNode;
import dev.troupe.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Sends the same seeded work to the port and to memcached, and compares the answers. {@code
 * -Ddifferential.seed} and {@code .steps} change the work. {@code -Ddifferential.ruby} names a Ruby
 * with another Dalli than Debian's, which has no meta commands.
 */
@Tag("slow")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class DifferentialTest {
  private static final String PYTHON = "/usr/bin/python3";
  private static final String RUBY = System.getProperty("differential.ruby", "/usr/bin/ruby");
  private static final int SEED = Integer.getInteger("differential.seed", 1);
  private static final int STEPS = Integer.getInteger("differential.steps", 120);
  private static final Pattern ERROR = Pattern.compile("(CLIENT|SERVER)_ERROR [^\\\\]+");

  /** The only errors that may stand where memcached has none. */
  private static final Pattern OWN_ERROR =
      Pattern.compile("more than 32 bits|is not supported: |non-numeric value");

  /** memcached loses an item with a date from 2038 on, and counts its header into the 1 MiB. */
  private static final Pattern BEYOND_MEMCACHED =
      Pattern.compile("(set e 0 |touch e |gat | T)2147483648|x\\*1048576");

  @TempDir static Path folder;
  private static Programs programs;
  private static Process memcached;
  private static String theirPort;
  private static TroupeCluster cluster;
  private static String ourPort;

  private record Difference(String command, String ours, String theirs) {
    /** Empty if the difference is a fault. */
    Optional<String> cause() {
      Optional<String> error = ERROR.matcher(ours).results().map(MatchResult::group).findFirst();
      if (error.isEmpty()
          && BEYOND_MEMCACHED.matcher(command).find()
          && found(ours).contains("VALUE e")) {
        return Optional.of("no error: an item is kept that memcached drops or refuses");
      }
      boolean bothRefuse =
          theirs.contains("ERROR")
              && (ours.endsWith("closed'") || found(ours).equals(found(theirs)));
      return error.filter(line -> bothRefuse || OWN_ERROR.matcher(line).find());
    }

    /** Each edge ends with a read of its item. */
    private static String found(String answer) {
      return answer.contains("VALUE e") ? answer.substring(answer.lastIndexOf("VALUE e")) : "";
    }
  }

  @BeforeAll
  @Timeout(180)
  static void start() throws Exception {
    programs = new Programs(folder);
    programs.require("/usr/bin/memcached", "-V");
    programs.require(PYTHON, "-c", "import pymemcache, pylibmc, django");
    Path ports = folder.resolve("ports");
    ProcessBuilder server =
        new ProcessBuilder(
            "/usr/bin/memcached",
            "-l",
            "127.0.0.1",
            "-p",
            "-1",
            "-m",
            "256",
            "-u",
            System.getProperty("user.name"));
    server.environment().put("MEMCACHED_PORT_FILENAME", ports.toString());
    memcached = server.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    cluster = TroupeCluster.ofVoters(1).with(CraqNode::get).start();
    ourPort = "" + MemcachedPort.bind(cluster.system("n1"), 0).port();
    Await.until(() -> Files.exists(ports) || !memcached.isAlive());
    theirPort = Files.readString(ports).replaceAll("\\D", "");
  }

  @AfterAll
  static void stop() {
    if (memcached != null) {
      memcached.destroyForcibly();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "raw.py, classic",
    "raw.py, meta",
    "raw.py, binary",
    "drivers.py, pymemcache",
    "drivers.py, pylibmc",
    "drivers.py, pylibmc-binary",
    "drivers.py, django-pymemcache",
    "drivers.py, django-pylibmc"
  })
  void seededWorkGetsTheSameAnswers(String script, String work) throws Exception {
    assertThat(compare(PYTHON, script, work)).isEmpty();
  }

  @Test
  void dalliGetsTheSameAnswers() throws Exception {
    programs.require(RUBY, "-e", "require 'dalli'");
    String name = programs.run(RUBY, "-rdalli", "-e", "print 'Dalli ', Dalli::VERSION");

    assertThat(compare(RUBY, "dalli_calls.rb", name)).isEmpty();
  }

  @Test
  void eachDifferenceAtAnEdgeHasAKnownCause() throws Exception {
    List<Difference> all = compare(PYTHON, "raw.py", "edges");
    Map<String, Integer> causes = new TreeMap<>();
    all.forEach(one -> causes.merge(one.cause().orElse("unknown"), 1, Integer::sum));
    causes.forEach((cause, count) -> System.out.printf("%6d %s%n", count, cause));

    assertThat(all).filteredOn(one -> one.cause().isEmpty()).isEmpty();
    assertThat(causes)
        .as("no further edge is refused")
        .containsEntry("CLIENT_ERROR cannot increment or decrement non-numeric value", 1)
        .containsEntry("CLIENT_ERROR exptime has more than 32 bits", 10)
        .containsEntry("CLIENT_ERROR flags have more than 32 bits", 8);
  }

  @Test
  void simultaneousClientsLoseNothing() throws Exception {
    String script =
        """
        import sys, threading
        from concurrent.futures import ThreadPoolExecutor
        from pymemcache import Client
        connect = lambda: Client(("127.0.0.1", int(sys.argv[1])), no_delay=True)
        def count(c):
            for _ in range(15):
                while not c.add("lock", "", noreply=False): pass
                c.set("sum", int(c.get("sum", 0)) + 1)
                c.delete("lock")
            return int(c.get("sum"))
        together = threading.Barrier(200)
        def store(i):
            together.wait()
            return connect().set(f"large{i}", bytes(500000), noreply=False)
        with ThreadPoolExecutor(200) as pool:
            print(max(pool.map(count, [connect() for _ in range(4)])), sum(pool.map(store, range(200))))
        """;

    assertThat(programs.run(PYTHON, "-c", script, ourPort))
        .isEqualTo(programs.run(PYTHON, "-c", script, theirPort))
        .isEqualTo("60 200\n");
  }

  private static List<Difference> compare(String interpreter, String script, String work)
      throws Exception {
    String path = "src/test/resources/differential/" + script;
    List<String> ours =
        programs.run(interpreter, path, work, ourPort, "" + SEED, "" + STEPS).lines().toList();
    List<String> theirs =
        programs.run(interpreter, path, work, theirPort, "" + SEED, "" + STEPS).lines().toList();
    assertThat(ours).isNotEmpty().hasSameSizeAs(theirs);
    List<Difference> all = new ArrayList<>();
    for (int i = 0; i < ours.size(); i++) {
      if (!ours.get(i).equals(theirs.get(i))) {
        String[] own = ours.get(i).split("\t", 2);
        all.add(new Difference(i + ": " + own[0], own[1], theirs.get(i).split("\t", 2)[1]));
      }
    }
    System.out.printf("%s, seed %d: %d compared, %d differ%n", work, SEED, ours.size(), all.size());
    return all;
  }
}
