package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.settings.AdminPortSetting;
import dev.troupe.app.node.settings.MonitoringSettings;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.company.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks each release's files of settings in {@code src/test/stored} as today's node does before it
 * opens a port. A key that a node does not know ends its start.
 */
@Tag("promises")
@Tag("processes")
class StoredSettingsTest {
  private static final String WRITTEN_IN = "/tmp/troupe-stored-settings";

  /** Matches the # before a key with its default. */
  private static final Pattern DISABLED_KEY =
      Pattern.compile("(?m)^( *)#(?=[a-z][a-z0-9.-]* *[={])");

  @TempDir static Path issued;
  @TempDir Path top;

  @BeforeAll
  static void issueACertificate() {
    Cli.execute("init", "127.0.0.1", "--out=" + issued.resolve("cluster")).expect(0);
  }

  static IntStream formats() {
    return StoredDataTest.formats();
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void aNodeAcceptsTheFilesOfUpInitAndThePackage(int format) throws IOException {
    List<Path> files = unpack(format).stream().filter(file -> file.endsWith("node.conf")).toList();

    assertThat(files)
        .contains(top.resolve("up/n1/node.conf"))
        .allSatisfy(file -> assertThatCode(() -> check(file)).doesNotThrowAnyException());
  }

  /** {@code up} writes the template of all keys, whose lines an operator enables. */
  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void aNodeAcceptsEveryKeyOfTheTemplate(int format) throws IOException {
    unpack(format);
    String template = Files.readString(top.resolve("up/troupe.conf"));
    assertThat(template).containsPattern(DISABLED_KEY);
    String enabled = DISABLED_KEY.matcher(template).replaceAll("$1");
    Path file = top.resolve("up/n1/node.conf");
    Files.writeString(file, enabled + "\n" + Files.readString(file));

    assertThatCode(() -> check(file)).doesNotThrowAnyException();
  }

  /** Pekko loads such a class only when it starts the dispatcher, long after the check. */
  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void theClassesThatTheTemplateNamesKeepTheirNames(int format) throws IOException {
    unpack(format);
    Pattern name = Pattern.compile("= \"(dev\\.troupe\\.[\\w.]+)\"");
    assertThat(name.matcher(Files.readString(top.resolve("up/troupe.conf"))).results())
        .allSatisfy(
            found ->
                assertThatCode(() -> Class.forName(found.group(1))).doesNotThrowAnyException());
  }

  @Test
  void theCheckRefusesAKeyThatIsGone() throws IOException {
    unpack(1);
    Files.writeString(
        top.resolve("up/troupe.conf"), "troupe.gone = 1\n", StandardOpenOption.APPEND);

    assertThatThrownBy(() -> check(top.resolve("up/n1/node.conf")))
        .hasMessageContaining("troupe.gone");
  }

  private static void check(Path file) {
    Config config = NodeConfig.load(file);
    NodeSettings settings = NodeSettings.of(config);
    MonitoringSettings.of(config, settings);
    AdminPortSetting.number(config, settings);
    NodeConfig.checkParts(NodeConfig.complete(config, settings));
  }

  /** Returns the files of settings, whose paths then lead into the test's folder. */
  private List<Path> unpack(int format) throws IOException {
    Path archive = Path.of("stored", "settings-" + format + ".tar.gz");
    assertThat(archive).as("made by scripts/make-stored-settings").isRegularFile();
    Cli.start(new ProcessBuilder("tar", "-xzf", "" + archive, "-C", "" + top)).await().expect(0);
    List<Path> files;
    try (Stream<Path> walk = Files.walk(top)) {
      files = walk.filter(file -> file.toString().endsWith(".conf")).toList();
    }
    for (Path file : files) {
      String text = Files.readString(file);
      Files.writeString(
          file, text.replace(WRITTEN_IN, "" + top).replace("/var/lib/troupe", top + "/package"));
      if (file.endsWith("node.conf") && text.contains("${config-folder}/cert.pem")) {
        for (String name : List.of("cert.pem", "key.pem", "ca.pem")) {
          Files.copy(issued.resolve("cluster/n1").resolve(name), file.resolveSibling(name));
        }
      }
    }
    return files;
  }
}
