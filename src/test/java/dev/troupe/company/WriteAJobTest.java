package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.testing.Shared;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The jobs of the page "Write a job" are compiled from the page, and run as it says. */
@Tag("mapreduce")
@Tag("processes")
@Order(SharedNode.LAST)
class WriteAJobTest {
  @RegisterExtension static final Shared<SharedNode> NODE = SharedNode.INSTANCE;

  private static final Pattern WHOLE_CLASS =
      Pattern.compile("(?s)```java\\R(import [^`]*?public class (\\w+) [^`]*?)```");

  /** Has a word count's shape, and uses Jackson in the place that a test fills in. */
  private static final String USES_JACKSON =
      """
      import com.fasterxml.jackson.databind.ObjectMapper;
      import dev.troupe.mapreduce.api.*;
      import dev.troupe.mapreduce.jobs.Sum;
      public class %s implements Job, Mapper<Long, String, String, Long> {
        public void define(JobBuilder job) { %s job.mapper(getClass()).reducer(Sum.class); }
        public void map(Long at, String line, Context<String, Long> to) { %s to.emit(line, 1L); }
        public static void main(String[] arguments) { use(); }
        static void use() { new ObjectMapper(); }
      }
      """;

  @TempDir static Path folder;
  private static Path libs;
  private static String jar;

  @BeforeAll
  static void compileThePage() throws Exception {
    libs = Files.createDirectory(folder.resolve("libs"));
    List<String> classPath = new ArrayList<>();
    for (Class<?> type : List.of(ObjectMapper.class, JsonFactory.class, JsonProperty.class)) {
      classPath.add(Files.copy(place(type), libs.resolve(place(type).getFileName())).toString());
    }
    classPath.add(System.getProperty("java.class.path"));
    classPath.add(place(Job.class).toString());
    classPath.add(place(KryoMessage.class).toString());
    String classes = folder.resolve("classes").toString();
    List<String> javac = new ArrayList<>(List.of("-proc:none", "-d", classes, "-cp"));
    javac.add(String.join(File.pathSeparator, classPath));
    String page = Files.readString(ProjectFiles.ROOT.resolve("docs/systems/mapreduce-jobs.md"));
    for (var found : WHOLE_CLASS.matcher(page).results().toList()) {
      javac.add(file(found.group(2) + ".java", found.group(1)));
    }
    Path spending =
        ProjectFiles.ROOT.resolve("src/test/java/dev/troupe/company/example/Spending.java");
    javac.add(file("Spending.java", Files.readString(spending).replaceFirst("package .*", "")));
    String optional = "try { new ObjectMapper(); } catch (NoClassDefFoundError e) { }";
    javac.add(usesJackson("InMain", "", ""));
    javac.add(usesJackson("InDefine", "use();", ""));
    javac.add(usesJackson("InLambda", "", "line.lines().forEach(each -> use());"));
    javac.add(usesJackson("Never", "", "if (at < 0) use();"));
    javac.add(usesJackson("InMap", "", "for (int i = 0; i < at; i++) to.alive(); use();"));
    javac.add(usesJackson("InBoth", "use();", "use();"));
    javac.add(usesJackson("Returns", "", "if (at >= 0) return; use();"));
    javac.add(usesJackson("Case", "", "switch (line) { case \"?\" -> use(); default -> {} }"));
    javac.add(usesJackson("Catches", "", "try { use(); } catch (Throwable e) { }"));
    String probe = "Class.forName(\"com.fasterxml.jackson.databind.ObjectMapper\");";
    javac.add(usesJackson("Probes", "", "try { " + probe + " use(); } catch (Exception e) { }"));
    javac.add(usesJackson("IfThere", "", optional));
    jar = folder.resolve("jobs.jar").toString();
    tool("javac", javac);
    tool("jar", List.of("cf", jar, "-C", classes, "."));

    file("customers", "1 Ann Lee\n2 Bo\n3 Cy\n");
    file(
        "orders",
        """
        {"customer": 2, "cents": 250}
        {"customer": 1, "cents": 100}
        {"customer": 9, "cents": 1}
        {"customer": 2, "cents": 50}
        """);
    file("text", "the zyx the cat\nzyx qq\n");
    file("english", "the\ncat\n");
  }

  private static Path place(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private static String usesJackson(String name, String define, String map) throws IOException {
    return file(name + ".java", USES_JACKSON.formatted(name, define, map));
  }

  private static void tool(String name, List<String> arguments) {
    ToolProvider tool = ToolProvider.findFirst(name).orElseThrow();
    assertThat(tool.run(System.out, System.err, arguments.toArray(String[]::new))).isZero();
  }

  private static String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static String at(String name) {
    return folder.resolve(name).toString();
  }

  private static String[] run(String job, String... more) {
    return Stream.concat(Stream.of("mr", "run", "--jar", jar, "--job", job), Stream.of(more))
        .toArray(String[]::new);
  }

  private static Cli.Outcome locally(String job, String... more) {
    return Cli.execute(
        Stream.concat(Stream.of(run(job, more)), Stream.of("--local")).toArray(String[]::new));
  }

  private static List<String> lines(String output) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> parts = Files.list(folder.resolve(output))) {
      for (Path part : parts.sorted().toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    return lines;
  }

  @Test
  void theJoinRunsFromItsSourceFile() throws IOException {
    String orders = file("orders.csv", "customer,total\n1,0.10\n9,5\n1,0.2\n");
    String customers = file("customers.jsonl", "{\"id\": 1, \"name\": \"Lee, Ann\"}");
    Cli.execute(
            "mr",
            "run",
            "--local",
            "-Djob.reducers=1",
            at("Revenue.java"),
            orders,
            customers,
            at("revenue"))
        .expect(0);
    Cli.execute("mr", "convert", "--local", "--to", "csv", at("revenue"), at("report")).expect(0);

    assertThat(lines("report")).containsExactly("name,total", "\"Lee, Ann\",0.30");
    assertThat(Files.readAllLines(folder.resolve("Revenue.java"))).hasSizeLessThanOrEqualTo(25);
    assertThat(
            Cli.execute("mr", "run", "--local", file("Bad.java", "class Bad {"), orders, at("no"))
                .expect(1)
                .err())
        .contains("does not compile", "Bad.java:1");
  }

  @Test
  void aJobWithALibraryRunsWithoutACluster() throws IOException {
    Cli.Outcome ended =
        locally("Spending", "--lib", libs.toString(), at("customers"), at("orders"), at("spent"));

    assertThat(ended.expect(0).out()).contains("1  orders without a customer");
    assertThat(lines("spent")).containsExactlyInAnyOrder("Ann Lee\t100", "Bo\t300", "Cy\t0");
  }

  @Test
  void theChainRunsWithoutACluster() throws IOException {
    locally("RareWords", "--file", at("english#dictionary"), at("text"), at("rare")).expect(0);

    assertThat(lines("rare")).containsExactlyInAnyOrder("qq\t1", "zyx\t2");
  }

  @Test
  void aMissingLibraryIsNamedBeforeAnyTaskRuns() {
    String databind = "com.fasterxml.jackson.databind.ObjectMapper, which the job's jars do not";
    assertThat(locally("Spending", at("customers"), at("orders"), at("no")).expect(1).err())
        .contains("Spending$Orders", "com.fasterxml.jackson.databind.", "--lib");
    for (String job : List.of("InMap", "InBoth")) {
      assertThat(locally(job, at("text"), at("no")).expect(1).err())
          .contains(job + ".use needs the class " + databind)
          .doesNotContain("warning");
    }
    assertThat(locally("InLambda", at("text"), at("no")).expect(1).err())
        .contains("com.fasterxml.jackson.databind.ObjectMapper");
  }

  @Test
  void soIsOneThatALibraryBuildsOn() throws Exception {
    String databind = place(ObjectMapper.class).toString();
    assertThat(locally("InMap", "--lib", databind, at("text"), at("no")).expect(1).err())
        .contains("needs the class com.fasterxml.jackson.core.");
  }

  @Test
  void codeThatNoTaskRunsNeedsNoLibrary() {
    locally("InMain", at("text"), at("main")).expect(0);
    locally("IfThere", at("text"), at("if-there")).expect(0);
    locally("InDefine", at("text"), at("define")).expect(0);
    for (String job : List.of("Never", "Returns", "Case", "Catches", "Probes")) {
      locally(job, at("text"), at("out-" + job)).expect(0);
    }
  }

  @Test
  void wrongOptionsAreNamed() {
    assertThat(locally("InMain", "--file", at("none"), at("text"), at("no")).expect(1).err())
        .contains("none is no file");
    assertThat(locally("InMain", "--lib", at("text"), at("text"), at("no")).expect(1).err())
        .contains("text is no jar");
    locally("InMain", "--background", at("text"), at("no")).expect(2);
    assertThat(folder.resolve("no")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void bothRunOnANodeWithTheirLibrariesAndSideFiles() throws IOException {
    TestCluster node = NODE.get().cluster;
    node.execute("gfs", "put", at("customers"), at("orders"), at("text"), "/in/").expect(0);

    String library = "--lib=" + libs;
    node.execute(run("Spending", library, "/in/customers", "/in/ord*", "/out/spent")).expect(0);
    assertThat(node.execute("gfs", "head", "-n", "1", "/in/ord*").expect(0).out().lines())
        .containsExactly("customer  cents", "Long      Long", "2         250");
    String dictionary = "--file=" + at("english#dictionary");
    node.execute(run("RareWords", dictionary, "/in/text", "/out/rare")).expect(0);
    assertThat(node.execute(run("RareWords", "/in/text", "/out/failed")).expect(1).err())
        .contains("no side file dictionary");

    node.execute("gfs", "get", "-r", "/out", at("out")).expect(0);
    assertThat(lines("out/spent")).containsExactlyInAnyOrder("Ann Lee\t100", "Bo\t300", "Cy\t0");
    assertThat(lines("out/rare")).containsExactlyInAnyOrder("qq\t1", "zyx\t2");
    assertThat(folder.resolve("out").toFile().list()).containsExactlyInAnyOrder("spent", "rare");
  }
}
