package dev.troupe.aurora.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.aurora.differential.Work.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs steps through a real driver with its default options, in a process of its language. */
record Drivers(Path folder) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path NODE_MODULES =
      Path.of("../target/test-drivers/node_modules").toAbsolutePath();
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "NODE_PATH",
          "" + NODE_MODULES,
          "TZ",
          Work.ZONE,
          "GOPATH",
          "/usr/share/gocode",
          "GO111MODULE",
          "off",
          "CGO_ENABLED",
          "0");

  List<Answer> run(String driver, String url, List<Step> work) throws Exception {
    if (driver.equals("pgjdbc")) {
      return JdbcClient.run("jdbc:" + url, work);
    }
    Path file = Files.write(folder.resolve("steps.json"), JSON.writeValueAsBytes(work));
    String login = url.replaceFirst("//(.*)\\?.*user=(.*)&password=(.*)", "//$2:$3@$1");
    List<String> command = new ArrayList<>(program(driver));
    command.addAll(List.of(driver, login, "" + file));
    return JSON.readerFor(Answer.class).<Answer>readValues(outputOf(command)).readAll();
  }

  private List<String> program(String driver) throws Exception {
    return switch (driver) {
      case "psycopg2", "psycopg", "asyncpg" ->
          script("/usr/lib/python3/dist-packages/" + driver, "/usr/bin/python3", "run.py");
      case "ruby-pg", "sequel" -> script("/usr/bin/sequel", "/usr/bin/ruby", "run.rb");
      case "pdo" -> script("/usr/share/doc/php-pgsql", "/usr/bin/php", "run.php");
      case "dbd-pg" -> script("/usr/share/doc/libdbd-pg-perl", "/usr/bin/perl", "run.pl");
      case "pgx", "lib/pq" ->
          List.of(
              System.getProperty("differential.go", "").isEmpty()
                  ? go()
                  : System.getProperty("differential.go"));
      default -> script("" + NODE_MODULES.resolve(driver), "node", "run.cjs");
    };
  }

  private static List<String> script(String library, String interpreter, String name) {
    require(library);
    return List.of(interpreter, "" + Work.FOLDER.resolve(name));
  }

  private String go() throws Exception {
    require("/usr/share/gocode/src/github.com/jackc/pgx");
    Path program = folder.resolve("run-go");
    if (!Files.exists(program)) {
      outputOf(
          List.of("/usr/bin/go", "build", "-o", "" + program, "" + Work.FOLDER.resolve("run.go")));
    }
    return "" + program;
  }

  private static void require(String library) {
    assumeTrue(
        Files.exists(Path.of(library)) || "true".equals(System.getenv("CI")),
        library + " is missing: scripts/install-test-tools");
  }

  private String outputOf(List<String> command) throws Exception {
    Path out = folder.resolve("out");
    Path errors = folder.resolve("errors");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(errors.toFile());
    builder.environment().putAll(ENVIRONMENT);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(240, TimeUnit.SECONDS)).as("the driver ends").isTrue();
      assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
      return Files.readString(out);
    } finally {
      process.destroyForcibly();
    }
  }
}
