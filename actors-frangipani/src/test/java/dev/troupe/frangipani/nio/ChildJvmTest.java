package dev.troupe.frangipani.nio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that end, or are killed, without having unmounted. */
@Tag("slow")
@Tag("processes")
class ChildJvmTest extends TwoWorkstations {
  private Process child;

  static final class LeavesAStreamOpen {
    public static void main(String[] args) throws IOException {
      Files.newOutputStream(Path.of(URI.create(args[0] + "/file"))).write('x');
    }
  }

  /** Leaves a database to H2's own shutdown hook, which may be slow on a busy machine. */
  static final class LeavesADatabaseOpen {
    public static void main(String[] args) throws SQLException {
      System.setProperty("troupe.frangipani.workstation.exit-grace", "1 day");
      DriverManager.getConnection("jdbc:h2:" + args[0] + "/db;WRITE_DELAY=100000")
          .createStatement()
          .execute("create table numbers as select 7 x");
    }
  }

  /**
   * Prints the number of each row that is safe. H2 does not sync a commit unless it is asked to.
   */
  static final class Inserter {
    public static void main(String[] args) throws SQLException {
      Statement sql = DriverManager.getConnection("jdbc:h2:" + args[0] + "/db").createStatement();
      sql.execute("create table numbers(x int primary key, text varchar)");
      for (int row = 1; !System.out.checkError(); row++) {
        sql.execute("insert into numbers values(" + row + ", space(1000)); checkpoint sync");
        System.out.println("committed " + row);
      }
    }
  }

  private void start(Class<?> main) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    child =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                uri(2).toString())
            .redirectErrorStream(true)
            .start();
  }

  @AfterEach
  void kill() {
    child.destroyForcibly();
  }

  @Test
  void aJvmThatEndsWritesItsChanges() throws Exception {
    assertThat(outputOf(LeavesAStreamOpen.class)).doesNotContain("Exception");
    assertThat(there.resolve("file")).hasContent("x");
  }

  @Test
  void aJvmThatEndsLetsH2CloseItsDatabase() throws Exception {
    // H2 looks for temporary files after it has closed the database, and may find the mount gone.
    assertThat(outputOf(LeavesADatabaseOpen.class)).doesNotContain("has lost changes");
    assertThat(query("select x from numbers")).isEqualTo(7);
  }

  private String outputOf(Class<?> main) throws Exception {
    start(main);
    assertThat(child.waitFor(2, TimeUnit.MINUTES)).as("has ended by itself").isTrue();
    return new String(child.getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  void h2HasAllCommittedRowsOnAnotherWorkstationAfterSigkill() throws Exception {
    start(Inserter.class);
    int committed = 0;
    try (BufferedReader said = child.inputReader(UTF_8)) {
      for (String line = said.readLine(); line != null; line = said.readLine()) {
        if (line.startsWith("committed") && ++committed == 40) {
          child.toHandle().destroyForcibly(); // leaves the pipe open, for what was said until then
        }
      }
    }
    assertThat(child.waitFor()).isEqualTo(128 + 9);
    assertThat(
            query("select count(*) from numbers where length(text) = 1000 and x <= " + committed))
        .isEqualTo(committed);
  }

  private long query(String query) throws SQLException {
    return H2Test.number("jdbc:h2:" + there.toUri() + "/db;IFEXISTS=TRUE", query);
  }
}
