package dev.troupe.company.guides;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.app.local.NodeLauncher;
import dev.troupe.company.Cli;
import dev.troupe.company.QuickStart;
import dev.troupe.company.WarmCommands;
import dev.troupe.company.guides.GuidePage.Step;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The shell into which a reader pastes a guide, with a home and a working folder of its own. */
final class Terminal {
  /** For all commands of a guide together. */
  private static final Duration LIMIT = Cli.LIMIT.multipliedBy(2);

  private static final Pattern NOTHING = Pattern.compile("(?!)");

  /** A node fills these files at its first start. */
  private static final String SMALL_JOURNAL =
      "-Dtroupe.journal.reserve-bytes=4MiB -Dtroupe.journal.segment-bytes=8MiB";

  private final Path folder;
  private final ProcessBuilder shell = new ProcessBuilder();
  private final List<String> wrapper = new ArrayList<>();
  private String prelude = "";
  private String warmScript = "";
  private String warmStart = "";

  Terminal(Path folder) throws IOException {
    this.folder = folder;
    shell.directory(Files.createDirectory(start()).toFile());
    Map<String, String> environment = shell.environment();
    environment.put("HOME", Files.createDirectory(home()).toString());
    environment.put("XDG_CONFIG_HOME", home().resolve(".config").toString());
    environment.put("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
  }

  /** Skips the test if something that it needs is missing; on CI it fails instead. */
  static void needs(boolean isThere, String what) {
    assertThat(isThere || !"true".equals(System.getenv("CI"))).as("needs " + what).isTrue();
    assumeTrue(isThere, "needs " + what);
  }

  static boolean succeeds(String command) {
    return Cli.start(new ProcessBuilder("sh", "-c", command)).await().status() == 0;
  }

  /** The folder in which the reader begins. */
  Path start() {
    return folder.resolve("start");
  }

  Path home() {
    return folder.resolve("home");
  }

  /**
   * Lets {@link #installTroupe} use {@link WarmCommands}, for a page whose reader stays in one
   * folder. Their JVM is the shell's child, so it has the reader's network and home.
   */
  void keepCommandsWarm() throws IOException, URISyntaxException {
    Path pipes = folder.resolve("warm");
    warmScript = WarmCommands.in(pipes).script();
    List<String> java =
        QuickStart.java(
            "-Xmx512m",
            QuickStart.ROOM_FOR_CLASSES,
            QuickStart.LATE_COMPILER,
            "-Dlogback.configurationFile=troupe-logback-silent.xml");
    Path tests =
        Path.of(WarmCommands.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Stream<String> own =
        Stream.of(
            "-cp",
            QuickStart.classPath() + File.pathSeparator + tests,
            WarmCommands.class.getName(),
            pipes.toString());
    warmStart = quoted(Stream.concat(java.stream().limit(java.indexOf("-cp")), own)) + " >&2 &\n";
  }

  /** Writes a {@code troupe} into the first folder, whose {@code up} takes these ports. */
  Path installTroupe(int basePort) throws IOException {
    String ofNodes =
        String.join(
            " ",
            NodeLauncher.DEFAULT_JAVA_OPTIONS,
            "-XX:TieredStopAtLevel=1",
            String.join(" ", QuickStart.archiveInPlace()),
            String.join(" ", QuickStart.hugePages()),
            QuickStart.ROOM_FOR_CLASSES,
            QuickStart.SMALL_HOST_KEY,
            SMALL_JOURNAL,
            QuickStart.nativeLibrary());
    List<String> java = QuickStart.java("-Dtroupe.classes=" + QuickStart.archive());
    String script =
        """
        #!/bin/sh
        %6$s
        options=%5$s
        case $1 in
          node) options='%1$s' ;;
          up) set -- "$@" --base-port %2$s '--java-options=%1$s' ;;
        esac
        exec '%3$s' $options %4$s "$@"
        """
            .formatted(
                ofNodes,
                basePort,
                java.get(0),
                quoted(java.stream().skip(1)),
                QuickStart.LATE_COMPILER,
                warmScript);
    Path troupe = Files.writeString(start().resolve("troupe"), script);
    assertThat(troupe.toFile().setExecutable(true)).isTrue();
    return troupe;
  }

  private static String quoted(Stream<String> words) {
    return words.map(word -> "'" + word + "'").collect(joining(" "));
  }

  /** The page's own JVMs live for seconds, too, and spend much of that on verifying classes. */
  void startJavaQuickly() {
    export(
        "JAVA_TOOL_OPTIONS",
        String.join(
            " ",
            "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms256m",
            "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote",
            QuickStart.ROOM_FOR_CLASSES,
            "-XX:CompileThresholdScaling=2",
            String.join(" ", QuickStart.hugePages())));
  }

  void export(String name, Object value) {
    shell.environment().put(name, value.toString());
  }

  /** Runs the shell under another command, and these lines before the page's. */
  void prepare(List<String> under, String lines) {
    wrapper.addAll(under);
    prelude = lines;
  }

  /** Fails unless every command succeeds, and prints what the page shows. */
  void paste(GuidePage page) throws IOException {
    paste(page, NOTHING);
  }

  /** The same for output of which some parts differ from run to run. */
  void paste(GuidePage page, Pattern varying) throws IOException {
    List<Step> steps = page.steps();
    assertThat(steps).anyMatch(step -> step.shown().isPresent());
    Cli.Outcome ended = run(steps);

    List<String> outputs = new ArrayList<>();
    for (int i = 0; i < steps.size() && Files.exists(outputOf(i)); i++) {
      outputs.add(Files.readString(outputOf(i)));
      System.out.print("--- step " + i + ": " + firstLine(steps.get(i)) + "\n" + outputs.get(i));
    }
    System.out.print(ended.err());
    assertThat(ended.status())
        .as("exit status (124: out of time) after the outputs %s%n%s", outputs, ended.err())
        .isZero();
    assertThat(outputs).hasSameSizeAs(steps);
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      assertThat(step.fits(outputs.get(i), varying))
          .withFailMessage(
              "%s%nprints%n%s%nbut the page shows%n%s",
              step.commands(), outputs.get(i), step.shown().orElse(""))
          .isTrue();
    }
  }

  private Cli.Outcome run(List<Step> steps) throws IOException {
    StringBuilder script = new StringBuilder("set -euo pipefail\nexec < /dev/null\n" + prelude);
    script.append("trap 'kill -KILL $(jobs -p) 2> /dev/null || true' EXIT\n");
    script.append(warmStart);
    for (int i = 0; i < steps.size(); i++) {
      script.append("echo \"step %s begins after $SECONDS s\" >&2\n".formatted(i));
      script.append("{\n%s} > '%s'\n".formatted(steps.get(i).commands(), outputOf(i)));
    }
    // Unlike the limit of Cli, timeout ends the shell's children too.
    String seconds = Long.toString(LIMIT.toSeconds());
    List<String> command = new ArrayList<>(List.of("timeout", "--kill-after=5", seconds));
    command.addAll(wrapper);
    command.add("bash");
    command.add(Files.writeString(folder.resolve("pasted.sh"), script).toString());
    Cli.Running running = Cli.start(shell.command(command));
    running.process().onExit().join();
    return running.await();
  }

  private Path outputOf(int step) {
    return folder.resolve(step + ".out");
  }

  private static String firstLine(Step step) {
    return step.commands().lines().findFirst().orElseThrow();
  }
}
