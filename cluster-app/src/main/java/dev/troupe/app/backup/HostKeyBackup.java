package dev.troupe.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.frangipani.FrangipaniService;
import dev.troupe.app.frangipani.HostKeyRoutes;
import dev.troupe.app.json.Json;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The SFTP host keys beside a generation's backup of Frangipani: the cluster's, and by node those
 * that nodes show in their place.
 */
record HostKeyBackup(Path file) {
  static final String NAME = "SFTP host keys";

  static HostKeyBackup in(Path generation) {
    return new HostKeyBackup(generation.resolve("sftp-host-keys.json.gz"));
  }

  static boolean belongsTo(BackupFolder.Service service) {
    return service.role().equals(FrangipaniService.NAME);
  }

  /** The last ones of that generation's cluster, since older ones may have been replaced. */
  static Optional<HostKeyBackup> newest(List<Generation> all, Generation chosen) {
    return all.stream()
        .filter(chosen::isOfClusterOf)
        .map(it -> in(it.folder()))
        .filter(it -> Files.exists(it.file()))
        .reduce((older, newer) -> newer);
  }

  /** The nodes whose routes the command reaches. */
  private static List<NodeView> nodes(KnownCluster cluster, BackupListener outcome) {
    List<NodeView> nodes =
        new StatusClient()
            .ask(cluster.places()).stream()
                .filter(it -> it.services().has(FrangipaniService.NAME))
                .toList();
    if (nodes.isEmpty()) {
      outcome.leftOut(NAME, "the command reaches no node with the role frangipani");
    }
    return nodes;
  }

  private static JsonNode call(NodeView node, String path, JsonNode body) throws IOException {
    return new ServiceClient(node.place(), HostKeyRoutes.NAME)
        .call(path, Json.MAPPER.writeValueAsBytes(body), progress -> {});
  }

  /** A failure costs no file's backup. */
  void save(KnownCluster cluster, BackupListener outcome) {
    try {
      ObjectNode all = Json.MAPPER.createObjectNode();
      for (NodeView node : nodes(cluster, outcome)) {
        JsonNode keys = call(node, HostKeyRoutes.SAVE, Json.MAPPER.createObjectNode());
        all.putIfAbsent(HostKeyRoutes.CLUSTER, keys.get(HostKeyRoutes.CLUSTER));
        if (keys.hasNonNull(HostKeyRoutes.OWN)) {
          all.withObject("/nodes").set(node.place().name(), keys.get(HostKeyRoutes.OWN));
        }
      }
      if (!all.isEmpty()) {
        byte[] json = Json.MAPPER.writeValueAsBytes(all);
        GzipFile.write(file, /* compressed= */ true, Instant.now(), out -> out.write(json));
      }
    } catch (IOException | CommandFailure e) {
      outcome.failed(NAME, Failures.text(e));
    }
  }

  /** Throws a {@link CommandFailure} if it is there and damaged. */
  void check() {
    if (Files.exists(file)) {
      var unused = read();
    }
  }

  private JsonNode read() {
    try (InputStream in = GzipFile.open(file)) {
      return Json.MAPPER.readTree(in.readAllBytes());
    } catch (IOException e) { // its message may quote a key
      throw CommandFailure.failed(file + " is damaged; restore an older backup with --generation");
    }
  }

  /** A cluster that is older than the backup keeps the keys that its clients know. */
  void restore(LiveCluster cluster, BackupListener outcome) {
    try {
      JsonNode all = read();
      boolean isNew = cluster.beganAfter(GzipFile.time(file));
      for (String name : cluster.silent()) {
        outcome.leftOut(
            NAME + " of " + name,
            "the node does not answer; if it has served SFTP, repeat the restore with --resume once it runs");
      }
      for (NodeView node : nodes(cluster.known(), outcome)) {
        String name = node.place().name();
        ObjectNode keys =
            Json.MAPPER
                .createObjectNode()
                .put(HostKeyRoutes.REPLACE, isNew)
                .put(HostKeyRoutes.NEW_CLUSTER, isNew);
        keys.set(HostKeyRoutes.CLUSTER, all.get(HostKeyRoutes.CLUSTER));
        keys.set(HostKeyRoutes.OWN, all.path("nodes").get(name));
        if (call(node, HostKeyRoutes.RESTORE, keys).asBoolean()) {
          outcome.changed(NAME + " of " + name, "as in the backup");
        } else {
          outcome.leftOut(
              NAME + " of " + name, "it keeps its present ones; the backup's are in " + file);
        }
      }
    } catch (IOException | CommandFailure e) {
      outcome.failed(NAME, Failures.text(e));
    }
  }
}
