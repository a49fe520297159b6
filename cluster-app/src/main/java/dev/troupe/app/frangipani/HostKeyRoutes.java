package dev.troupe.app.frangipani;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.LongCalls;
import dev.troupe.app.node.http.LongCalls.Call;
import dev.troupe.frangipani.sftp.HostKeyFolder;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * The routes by which a backup reads the private SFTP host keys and a restore brings them back.
 * They demand an administrator, or the secret in the node's folder.
 */
public final class HostKeyRoutes implements AutoCloseable {
  public static final String NAME = "sftp-keys";
  public static final String SAVE = "/" + NAME + "/save";
  public static final String RESTORE = "/" + NAME + "/restore";

  /** A field in the service's status of the nodes that have these routes. */
  public static final String OFFERED = "sftpKeyRoutes";

  /** The field with the cluster's keys. */
  public static final String CLUSTER = "cluster";

  /** The field with a key that the node shows in place of the cluster's. */
  public static final String OWN = "own";

  /** The field that allows replacing the keys that the cluster has drawn. */
  public static final String REPLACE = "replace";

  /** The field that says that the cluster is younger than the backup. */
  public static final String NEW_CLUSTER = "newCluster";

  private static final int MAX_BYTES = 1 << 20;

  private final LongCalls calls;
  private final Executor blocking;
  private final ClusterHostKeys shared;
  private final HostKeyFolder folder;

  HostKeyRoutes(NodeContext node, ClusterHostKeys shared, HostKeyFolder folder) {
    this.calls = new LongCalls(node, NAME, false, failure -> 500);
    this.blocking = node.system().dispatchers().lookup(DispatcherSelector.blocking());
    this.shared = shared;
    this.folder = folder;
  }

  NodeService.Route route() {
    return calls.route(Map.of(SAVE, this::save, RESTORE, this::restore));
  }

  private void save(Call call) throws IOException {
    var unused = call.body().readNBytes(MAX_BYTES);
    answer(
        call,
        () ->
            Json.MAPPER
                .createObjectNode()
                .put(CLUSTER, folder.ofCluster())
                .put(OWN, folder.own().orElse(null)));
  }

  private void restore(Call call) throws IOException {
    JsonNode keys = Json.MAPPER.readTree(call.body().readNBytes(MAX_BYTES));
    answer(call, () -> take(keys));
  }

  /** Returns whether the node shows what it did at the backup. */
  private boolean take(JsonNode keys) throws IOException {
    String cluster = HostKeyFolder.checked(keys.path(CLUSTER).asText());
    HostKeyKeeper.Restored now = shared.restore(cluster, keys.path(REPLACE).asBoolean());
    folder.replace(now.first().text(), now.chosen().text());
    if (keys.hasNonNull(OWN)
        && keys.path(NEW_CLUSTER).asBoolean()
        && now.chosen().text().equals(cluster)) {
      folder.offerOwn(keys.get(OWN).asText());
    }
    return folder.shows(keys.hasNonNull(OWN) ? keys.get(OWN).asText() : cluster);
  }

  /** Drawing keys or waiting for the masters may outlast the port's limit for a silent call. */
  private void answer(Call call, Callable<Object> work) throws IOException {
    CompletableFuture<Object> result = new CompletableFuture<>();
    blocking.execute(
        () -> {
          try {
            result.complete(work.call());
          } catch (Exception e) {
            result.completeExceptionally(e);
          }
        });
    call.answer(call.await(result));
  }

  @Override
  public void close() {
    calls.close();
  }
}
