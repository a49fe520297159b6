package dev.troupe.app.node.services;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.Unhurried;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The SFTP ports of a cluster get the same host keys. */
@Tag("slow")
@Timeout(300)
@Tag("frangipani")
@Tag("cluster")
class SftpHostKeysTest {
  @TempDir Path data;

  @Test
  void nodesAgreeAtOnceWhenAddedLaterAndAfterTheMastersHaveMoved() throws Exception {
    NodesInThisJvm.configure(data, "troupe.node.roles = [store, gfs, frangipani]");
    NodesInThisJvm nodes = new NodesInThisJvm(data, 3, AllServices::start);
    try {
      List<Place> places = nodes.places();
      String active = masters(places.get(0));
      int masters = Math.max(0, places.stream().map(Place::name).toList().indexOf(active));
      Place home = places.get(masters);
      Place other = places.get((masters + 1) % 3);
      List<String> keys;
      try (Socket one = connect(home);
          Socket two = connect(other)) {
        keys = publicKeys(home, one);
        assertThat(publicKeys(other, two)).hasSize(3).isEqualTo(keys);
      }
      nodes.remember();
      Place added = nodes.join();
      String address = "127.0.0.1:" + added.cluster();
      assertThat(
              TroupeCommand.commandLineFor("members")
                  .execute(
                      "members", "add", added.name(), address, "--timeout=60", "--data=" + data))
          .isZero();
      try (Socket four = connect(added)) {
        assertThat(publicKeys(added, four)).isEqualTo(keys);
      }
      nodes.stop(masters);
      Place last = places.get((masters + 2) % 3);
      Unhurried.until(() -> !List.of("", home.name()).contains(masters(last)));
      try (Socket three = connect(last)) {
        assertThat(publicKeys(last, three)).isEqualTo(keys);
      }
      for (String folder : List.of("journal", "snapshots")) {
        Path path = last.data().resolve(folder);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .endsWith("---");
      }
    } finally {
      nodes.stop();
    }
  }

  @Test
  void pinnedMastersKeepThemToo() throws Exception {
    NodesInThisJvm.configure(
        data, "troupe.node.roles = [store, gfs, frangipani], troupe.gfs.master-node = n1");
    NodesInThisJvm nodes = new NodesInThisJvm(data, 2, AllServices::start);
    Place home = nodes.places().get(0);
    Place other = nodes.places().get(1);
    try (Socket one = connect(home);
        Socket two = connect(other)) {
      assertThat(publicKeys(other, two)).hasSize(3).isEqualTo(publicKeys(home, one));
    } finally {
      nodes.stop();
    }
  }

  @Test
  void aRestoreReplacesTheKeysOnlyOfAClusterThatIsNewerThanTheBackup(@TempDir Path second)
      throws Exception {
    String first = data.resolve("backup").toString();
    String later = second.resolve("backup").toString();
    NodesInThisJvm older = startAlone(data);
    try {
      new Commands(data).run(0, "backup", "--only", "frangipani", first);
      NodesInThisJvm newer = startAlone(second);
      Place old = older.places().get(0);
      Place fresh = newer.places().get(0);
      try (Socket toOld = connect(old);
          Socket toFresh = connect(fresh)) {
        List<String> pinned = publicKeys(old, toOld);
        assertThat(publicKeys(fresh, toFresh)).doesNotContainAnyElementsOf(pinned);

        new Commands(second).run(0, "backup", "--only", "frangipani", later);
        new Commands(data).run(0, "restore", later);
        try (Socket socket = connect(old)) {
          assertThat(publicKeys(old, socket)).as("of the older cluster").isEqualTo(pinned);
        }

        new Commands(second).run(0, "restore", first);
        try (Socket socket = connect(fresh)) {
          assertThat(publicKeys(fresh, socket)).as("of the newer cluster").isEqualTo(pinned);
        }
        assertThat(fresh.data().resolve("frangipani/ssh_host_key.pub")).hasContent(pinned.get(0));
      } finally {
        newer.stop();
      }
    } finally {
      older.stop();
    }
  }

  private static NodesInThisJvm startAlone(Path folder) {
    NodesInThisJvm.configure(folder, "troupe.node.roles = [store, gfs, frangipani]");
    NodesInThisJvm nodes = new NodesInThisJvm(folder, 1, AllServices::start);
    nodes.remember();
    return nodes;
  }

  /** Empty while the node knows of none. */
  private static String masters(Place node) {
    try {
      return status(node).at("/services/masters/active").asText("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode status(Place node) throws IOException {
    try (InputStream in =
        URI.create("http://127.0.0.1:" + node.http() + "/status").toURL().openStream()) {
      return Json.MAPPER.readTree(in);
    }
  }

  private static Socket connect(Place node) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), status(node).at("/ports/sftp").asInt());
  }

  /** A port greets when it has its keys. */
  private static List<String> publicKeys(Place node, Socket socket) throws IOException {
    assertThat(socket.getInputStream().readNBytes(7)).asString(US_ASCII).isEqualTo("SSH-2.0");
    return Files.readAllLines(node.data().resolve("frangipani/ssh_cluster_keys.pub"));
  }
}
