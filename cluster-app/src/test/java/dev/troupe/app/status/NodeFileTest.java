package dev.troupe.app.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What commands read in a node's file, without the defaults that the node itself reads. */
class NodeFileTest {

  @TempDir Path folder;

  private KnownCluster read(String text) throws IOException {
    return NodeFile.cluster(Files.writeString(folder.resolve("node.conf"), text));
  }

  @Test
  void theUsualPortsAreTheNodesDefaults() {
    Config defaults = ConfigFactory.defaultReference().getConfig("troupe.node.ports");
    for (DeclaredPort port : DeclaredPort.FIXED) {
      assertThat(NodeFile.USUAL.port(port.name())).isEqualTo(defaults.getInt(port.name()));
    }
  }

  @Test
  void aFileSaysWhereTheNodeIsAndWhoTheOthersAre() throws Exception {
    Files.writeString(
        folder.resolve("common.conf"),
        """
        troupe.node {
          data = /var/lib/troupe
          members { n1.host = one, n2 { host = two, redis-port = 77 }, n3 { host = three, roles = [gfs] } }
          redis-password-file = /etc/troupe/password
        }
        """);
    KnownCluster found = read("include \"common.conf\"\ntroupe.node.name = n1");
    Place here = found.places().get(0);
    assertThat(here.name()).isEqualTo("n1");
    assertThat(here.data()).isEqualTo(Path.of("/var/lib/troupe"));
    assertThat(here.host()).isEqualTo("one");
    assertThat(here.ports()).isEqualTo(NodeFile.USUAL.ports());
    assertThat(here.configFile()).isEqualTo(folder.resolve("node.conf").toAbsolutePath());
    assertThat(found.elsewhere()).extracting(Place::host).containsExactly("two");
    assertThat(found.elsewhere()).extracting(Place::redis).containsExactly(77);
    assertThat(found.passwordFile()).contains(Path.of("/etc/troupe/password"));
  }

  @Test
  void whatListensEverywhereIsFoundUnderTheNameOfTheOthers() throws Exception {
    String members = "members.n1.host = one, name = n1, data = d, ports.data = 9";
    assertThat(read("troupe.node { host = 0.0.0.0, " + members + " }").places().get(0).host())
        .isEqualTo("one");
    Place bound = read("troupe.node { host = 127.0.0.1, " + members + " }").places().get(0);
    assertThat(bound.host()).isEqualTo("127.0.0.1");
    assertThat(bound.ports()).containsEntry("data", 9);
  }

  @Test
  void aFileMayReferToTheDefaults() throws Exception {
    String text =
        "troupe.node { name = n1, data = d, members.n1.host = one, ports.http = ${troupe.node.ports.redis} }";
    assertThat(read(text).places().get(0).http()).isEqualTo(7410);
  }

  @Test
  void whatIsNoNodesFileIsNamed() {
    for (String text : new String[] {"", "troupe.node.name = n1", "{", "troupe.node = 3"}) {
      assertThatThrownBy(() -> read(text))
          .isInstanceOf(CommandFailure.class)
          .hasMessageContaining("node.conf");
    }
  }
}
