package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli.Outcome;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code troupe} in a project of its own, with a java and a mvn that tell on it. */
@Tag("node")
@Tag("processes")
class TroupeScriptTest {

  private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

  @TempDir Path folder;
  private Path top;
  private Path home;
  private Path tools;

  @BeforeEach
  void makeProject() throws IOException {
    top = Files.createDirectories(folder.resolve("a project"));
    home = folder.resolve("jdk");
    tools = folder.resolve("tools");
    Path script = Path.of(System.getProperty("basedir", ".")).resolve("../../troupe");
    executable(top.resolve("troupe"), Files.readString(script));
    Path source = top.resolve("cluster-app/src/main/java/Main.java");
    Files.createDirectories(source.getParent());
    Files.writeString(source, "");
    Files.writeString(top.resolve("pom.xml"), "");
    Files.setLastModifiedTime(source, FileTime.from(LONG_AGO));
    Files.setLastModifiedTime(top.resolve("pom.xml"), FileTime.from(LONG_AGO));
    java("17.0.1");
    executable(
        tools.resolve("mvn"),
        "#!/bin/sh\necho built >> \"$LOG\"\nmkdir -p cluster-app/target/troupe/lib\n"
            + "touch cluster-app/target/cluster-app.jar\n");
  }

  private void java(String version) throws IOException {
    executable(
        home.resolve("bin/java"),
        """
        #!/bin/sh
        if [ "$1" = -version ]; then echo 'openjdk version "%s"' >&2; exit 0; fi
        for word; do case $word in warm-up) exit 0 ;; esac; done
        case "$*" in *.NodeLauncher*)
          while [ "$1" != -cp ]; do shift; done
          shift 2
          exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' "$@"
        esac
        for word; do echo "<$word>"; done
        """
            .formatted(
                version, System.getProperty("java.home"), System.getProperty("java.class.path")));
  }

  private static void executable(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private Outcome run(Path script, String... arguments) {
    return Cli.start(builder(script, arguments)).await();
  }

  private ProcessBuilder builder(Path script, String... arguments) {
    List<String> command = new ArrayList<>(List.of(script.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", home.toString());
    builder.environment().put("PATH", tools + ":/usr/bin:/bin");
    builder.environment().put("LOG", folder.resolve("log").toString());
    builder.environment().put("TROUPE_CACHE", folder.resolve("cache").toString());
    return builder;
  }

  private long builds() throws IOException {
    Path log = folder.resolve("log");
    return Files.exists(log) ? Files.readAllLines(log).size() : 0;
  }

  @Test
  void buildsOnceAndThenOnlyRuns() throws IOException {
    Outcome first = run(top.resolve("troupe"), "kv", "get", "two words").expect(0);
    assertThat(first.err()).contains("troupe: building");
    assertThat(first.out()).endsWith("<dev.troupe.app.Main>\n<kv>\n<get>\n<two words>\n");
    Outcome second = run(top.resolve("troupe"), "status").expect(0);
    assertThat(second.err()).isEmpty();
    assertThat(second.out())
        .contains("<" + top.toRealPath() + "/cluster-app/target/cluster-app.jar>");
    assertThat(builds()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          troupe.node.with = [craq, aurora] | true
          troupe.node.with = [craq] # or vm | false
          """)
  void onlyANodeThatRunsWebAssemblyCompilesHugeMethods(String line, boolean compiles)
      throws IOException {
    Path file = Files.writeString(top.resolve("node.conf"), line + "\n");
    ProcessBuilder script = builder(top.resolve("troupe"), "node", "--config", file.toString());
    String words = Cli.start(script).await().expect(0).out();
    assertThat(words.contains("<-XX:-DontCompileHugeMethods>")).isEqualTo(compiles);
    assertThat(words.contains("<-XX:InlineSmallCode=800>")).isNotEqualTo(compiles);
  }

  @ParameterizedTest
  @CsvSource({
    "node, true",
    "backup --config admin saved, true",
    "restore saved --tls, true",
    "backup saved, false",
    "backup --config admin --only gfs saved, false",
    "status --config admin, false"
  })
  void javasCipherIsCompiledEarlyWhereItCarriesBulkData(String line, boolean early) {
    String words = run(top.resolve("troupe"), line.split(" ", -1)).expect(0).out();
    assertThat(words.contains("CompileThresholdScaling,com.sun.crypto.provider.GHASH::*,"))
        .isEqualTo(early);
    assertThat(words.contains("<-XX:TieredStopAtLevel=1>")).isNotEqualTo(early);
  }

  @ParameterizedTest
  @CsvSource({
    "gfs put -r many /many, 2g",
    "fs --json get -r /many here, 2g",
    "backup saved --config admin, 2g",
    "gfs ls /, 256m"
  })
  void theHeapMayGrowForAListOfFiles(String line, String most) {
    assertThat(run(top.resolve("troupe"), line.split(" ", -1)).expect(0).out())
        .contains("<-Xmx" + most + ">");
  }

  @Test
  void theOperatorsOptionsReplaceTheDefaultHeap() {
    ProcessBuilder script = builder(top.resolve("troupe"), "node");
    script.environment().put("TROUPE_JAVA_OPTIONS", "-Xms300m -Xmx300m");
    script.environment().put("JAVA_TOOL_OPTIONS", "-javaagent:only-for-the-node.jar");
    assertThat(Cli.start(script).await().expect(0).out().lines())
        .filteredOn(word -> word.startsWith("<-Xm"))
        .containsExactly("<-Xms300m>", "<-Xmx300m>");
  }

  @Test
  void benchmarksAreBuiltAndRunByThemselves() throws IOException {
    executable(
        tools.resolve("mvn"),
        """
        #!/bin/sh
        echo "$@" >> "$LOG"
        mkdir -p benchmarks/target/troupe/lib
        touch benchmarks/target/benchmarks.jar
        """);
    Outcome first = run(top.resolve("troupe"), "bench", "raft", "--runs", "3").expect(0);
    assertThat(first.out()).endsWith("<dev.troupe.bench.Main>\n<raft>\n<--runs>\n<3>\n");
    assertThat(run(top.resolve("troupe"), "bench").expect(0).err()).isEmpty();
    assertThat(Files.readAllLines(folder.resolve("log")))
        .singleElement()
        .asString()
        .contains("-pl benchmarks -am");
  }

  @Test
  void buildsAgainWhenASourceIsNewer() throws IOException {
    run(top.resolve("troupe")).expect(0);
    Path source = top.resolve("cluster-app/src/main/java/Main.java");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(5)));
    run(top.resolve("troupe")).expect(0);
    assertThat(builds()).isEqualTo(2);
  }

  @Test
  void worksThroughASymbolicLinkFromAnotherFolder() throws IOException {
    Path links = Files.createDirectories(folder.resolve("links"));
    Path near = Files.createSymbolicLink(links.resolve("near"), Path.of("../a project/troupe"));
    Path far = Files.createSymbolicLink(folder.resolve("far"), near);
    assertThat(run(far, "--help").expect(0).out()).contains("<--help>");
  }

  /** Debian's /bin is a link to usr/bin, from which the package's link leads upwards. */
  @Test
  void worksThroughARelativeLinkInALinkedFolder() throws IOException {
    Path real = Files.createDirectories(folder.resolve("usr/commands"));
    Files.createSymbolicLink(real.resolve("troupe"), Path.of("../../a project/troupe"));
    Path linked = Files.createSymbolicLink(folder.resolve("commands"), real);
    assertThat(run(linked.resolve("troupe"), "--help").expect(0).out()).contains("<--help>");
  }

  @Test
  void saysWhatIsMissing() throws IOException {
    java("11.0.2");
    assertThat(run(top.resolve("troupe")).expect(1).err()).contains("JDK 17 or newer");
    java("17");
    ProcessBuilder noMaven = builder(top.resolve("troupe"));
    noMaven.environment().put("PATH", whatTheScriptUses().toString());
    assertThat(Cli.start(noMaven).await().expect(1).err()).contains("Maven (mvn) is needed");
    assertThat(builds()).isZero();
  }

  /** A folder for the PATH with the system's commands that it takes, so that no mvn is found. */
  private Path whatTheScriptUses() throws IOException {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    for (String name : List.of("dirname", "find", "flock", "head", "mkdir", "sed")) {
      for (Path system : List.of(Path.of("/usr/bin", name), Path.of("/bin", name))) {
        if (Files.exists(system) && !Files.exists(bin.resolve(name))) {
          Files.createSymbolicLink(bin.resolve(name), system);
        }
      }
    }
    return bin;
  }

  @Test
  void aFailedBuildEndsItAndStandardOutputStaysClean() throws IOException {
    executable(tools.resolve("mvn"), "#!/bin/sh\necho what Maven says\nexit 1\n");
    Outcome outcome = run(top.resolve("troupe"), "status", "--json").expect(1);
    assertThat(outcome.out()).isEmpty();
    assertThat(outcome.err()).contains("what Maven says").contains("the build failed");
  }

  @Test
  void anInstallationPreparesOnceForEachBuildAndBuildsNothing() throws IOException {
    Path script = install("build 1");
    Path cache = folder.resolve("cache");
    assertThat(run(script, "status").expect(0).err()).contains("quick starts");
    Outcome second = run(script, "status").expect(0);
    assertThat(second.err()).isEmpty();
    assertThat(second.out()).contains("/lib/troupe.jar>", "SharedArchiveFile=" + cache);
    install("build 2"); // of the same size and date
    assertThat(run(script, "status").expect(0).out()).isNotEqualTo(second.out());
    assertThat(cache.toFile().list()).filteredOn(name -> name.endsWith(".jsa")).hasSize(1);
    assertThat(builds()).isZero();
  }

  @Test
  void anInstallationRunsWithoutACacheButNotOnAnOldJava() throws IOException {
    Path script = install("build 1");
    ProcessBuilder noCache = builder(script, "node");
    noCache.environment().put("TROUPE_CACHE", script.resolve("below a file").toString());
    Outcome outcome = Cli.start(noCache).await().expect(0);
    assertThat(outcome.out()).endsWith("<node>\n").doesNotContain("SharedArchiveFile", "<>");
    assertThat(outcome.err()).isEmpty();
    java("11.0.2");
    assertThat(run(script).expect(1).err()).contains("Java 17 or newer");
  }

  /** Lays the script out as the archive does, with jars of this content. */
  private Path install(String content) throws IOException {
    Path lib = Files.createDirectories(folder.resolve("an installation/lib"));
    for (String jar : List.of("troupe.jar", "cluster-app-1.jar", "actors-raft-1.jar")) {
      Files.setLastModifiedTime(
          Files.writeString(lib.resolve(jar), content), FileTime.from(LONG_AGO));
    }
    Path script = lib.resolveSibling("bin/troupe");
    executable(script, Files.readString(top.resolve("troupe")));
    return script;
  }

  /** With the real product, which a Maven of this test's own hands over as if it was just built. */
  @Test
  @Tag("soak")
  void theSecondStartBuildsNothingAndTakesItsClassesFromTheArchive() throws IOException {
    home = Path.of(System.getProperty("java.home"));
    executable(
        tools.resolve("mvn"),
        "#!/bin/sh\necho built >> \"$LOG\"\nmkdir -p cluster-app/target/troupe/lib\n"
            + "cp '%s' cluster-app/target/cluster-app.jar\n".formatted(jarOfTheProduct()));
    Path script = top.resolve("troupe");
    assertThat(run(script, "--help").expect(0).err()).contains("building").contains("quick starts");
    String data = folder.resolve("no cluster").toString();
    Outcome status = run(script, "status", "--data", data).expect(4);
    assertThat(status.err()).doesNotContain("building").doesNotContain("quick starts");
    assertThat(builds()).isEqualTo(1);
    assertThat(loadedClasses()).contains("source: shared objects file (top)"); // not the JDK's
  }

  /** As the script starts a command; but with an archive that is of no use this would fail. */
  private String loadedClasses() throws IOException {
    Path target = top.toRealPath().resolve("cluster-app/target");
    ProcessBuilder help =
        new ProcessBuilder(
            home + "/bin/java",
            "-XX:+UseSerialGC",
            "-Xshare:on",
            "-XX:SharedArchiveFile=" + target.resolve("troupe/classes.jsa"),
            "-Xlog:class+load",
            "-cp",
            target.resolve("cluster-app.jar").toString(),
            "dev.troupe.app.Main",
            "--help");
    return Cli.start(help).await().expect(0).out();
  }

  /** A jar that names all others, as Maven makes it. */
  private Path jarOfTheProduct() throws IOException {
    Manifest manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.put(
        Attributes.Name.CLASS_PATH,
        Arrays.stream(QuickStart.classPath().split(File.pathSeparator))
            .map(jar -> Path.of(jar).toUri().toString())
            .collect(Collectors.joining(" ")));
    Path jar = folder.resolve("product.jar");
    try (OutputStream file = Files.newOutputStream(jar)) {
      new JarOutputStream(file, manifest).close();
    }
    return jar;
  }

  @ParameterizedTest
  @CsvSource({
    "mr sort --local -D job.heap-megabytes=900 a b, 900",
    "mr sort -Djob.heap-megabytes=640 a b --local, 640",
    "mr sort -Djob.heap-megabytes=64 a b --local, 256",
    "mr sort --local -D job.heap-megabytes=1g a b, 256",
    "mr sort -D job.heap-megabytes=900 a b, 256"
  })
  void aLocalJobGetsItsHeap(String command, int megabytes) {
    assertThat(run(top.resolve("troupe"), command.split(" ")).expect(0).out())
        .contains("<-Xmx" + megabytes + "m>");
  }

  @ParameterizedTest
  @CsvSource({"LANG", "LC_ALL", "LC_CTYPE", "LC_TIME"})
  void aLocaleThatIsNotInstalledIsReplaced(String variable) throws IOException {
    run(top.resolve("troupe"), "status").expect(0);
    executable(home.resolve("bin/java"), "#!/bin/sh\nlocale charmap 2>&1\n");
    ProcessBuilder script = builder(top.resolve("troupe"), "status");
    script.environment().keySet().removeIf(name -> name.startsWith("LC_"));
    script.environment().put("LANG", "C.UTF-8");
    script.environment().put(variable, "xx_XX.UTF-8");

    assertThat(Cli.start(script).await().expect(0).out()).isEqualTo("UTF-8\n");
  }
}
