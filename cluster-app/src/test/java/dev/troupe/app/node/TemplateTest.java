package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.local.SettingsTemplate;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The one annotated file for operators says what the defaults of the parts are, and all of it. */
class TemplateTest {

  /** What follows from the node's settings, and what is the program's own wiring. */
  private static final List<String> NOT_FOR_OPERATORS =
      List.of(
          "redis.host",
          "redis.port",
          "redis.password",
          "raft.snapshot-dir",
          "raft.journal-plugin",
          "raft.snapshot-plugin",
          "raft.apply-dispatcher",
          "raft.dispatcher",
          "raft.remoting-dispatcher",
          "journal.class",
          "journal.dir",
          "journal.plugin-dispatcher",
          "journal.replay-dispatcher",
          "journal.circuit-breaker",
          "journal.replay-filter",
          "journal.write-response-global-order");

  private static String template() {
    return SettingsTemplate.text();
  }

  /** With every key set, as if each # before one had been removed. */
  private static final Config ALL_SET =
      ConfigFactory.parseString(template().replaceAll("(?m)^( *)#(?=[a-z])", "$1")).resolve();

  static Stream<String> sections() {
    return Stream.concat(
        Stream.of("node redis kv raft journal disk net clients users".split(" ")),
        ServiceSpecs.all()
            .flatMap(it -> Stream.of(it.settings()))
            .filter(it -> !it.endsWith(".conf"))
            .map(it -> it.equals("vmft") ? "vm" : it) // named by its module
        );
  }

  @ParameterizedTest
  @MethodSource("sections")
  void hasEveryKeyWithItsDefault(String section) throws IOException {
    TreeMap<String, Object> defaults = leaves(ConfigFactory.defaultReference(), section);
    defaults
        .keySet()
        .removeIf(
            key ->
                NOT_FOR_OPERATORS.stream()
                    .anyMatch(not -> key.equals(not) || key.startsWith(not + ".")));
    assertThat(defaults).isNotEmpty();
    assertThat(leaves(ALL_SET, section)).isEqualTo(defaults);
  }

  private static TreeMap<String, Object> leaves(Config config, String section) {
    TreeMap<String, Object> leaves = new TreeMap<>();
    config
        .getConfig("troupe." + section)
        .entrySet()
        .forEach(entry -> leaves.put(section + "." + entry.getKey(), entry.getValue().unwrapped()));
    return leaves;
  }

  @Test
  void everyKeyIsDocumented() throws IOException {
    String before = "";
    for (String line : template().lines().map(String::trim).toList()) {
      if (line.matches("#[a-z].*")) {
        // Its own comment, or that of the keys or the block above it.
        assertThat(before).as(line).matches("#.*|.*\\{");
      }
      before = line;
    }
  }

  @Test
  void setsNothingByItself() throws IOException {
    ConfigObject troupe = ConfigFactory.parseString(template()).getObject("troupe");
    assertThat(troupe.toConfig().entrySet()).isEmpty();
    assertThat(troupe.keySet()).hasSameElementsAs(sections().toList());
  }

  @Test
  void upPutsItThereOnceAndANodeReadsIt(@TempDir Path folder) throws IOException {
    ClusterFile cluster = new ClusterFile(folder, 1, 9000, Optional.empty());
    NodeConfigWriter.writeCommonIfMissing(cluster);
    Path file = folder.resolve(NodeConfigWriter.COMMON_FILE);
    assertThat(file).hasContent(template());
    Files.writeString(file, template().replace("#max-connections = 20000", "max-connections = 9"));
    NodeConfigWriter.writeCommonIfMissing(cluster);
    NodeConfigWriter.write(cluster, cluster.places().get(0));
    Config config = NodeConfig.load(cluster.places().get(0).configFile());
    assertThat(config.getInt("troupe.redis.max-connections")).isEqualTo(9);
  }

  @Test
  void saysEachPartOnce() {
    assertThat(template().lines().filter(line -> line.matches("troupe\\.(node|raft|journal) \\{")))
        .containsExactly("troupe.node {", "troupe.raft {", "troupe.journal {");
    assertThat(template()).doesNotContain("troupe.kryo.modules");
  }
}
