package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.json.Json;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.place.Ports;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two nodes that play the store, and one that does not. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
@Tag("node")
@Tag("cluster")
class RolesTest {

  @TempDir Path folder;
  private NodesInThisJvm nodes;

  @Test
  void aNodeWithoutTheStoreIsAWorkingNode() throws Exception {
    Files.writeString(
        folder.resolve(NodeConfigWriter.COMMON_FILE),
        "troupe.node { roles = [store, gfs], members.n3.roles = [gfs] }");
    nodes = new NodesInThisJvm(folder, 3, AllServices::start);
    nodes.remember();
    Unhurried.until(() -> status() == ExitCode.OK);
    JsonNode third = json(2);
    assertThat(third.path("ready").asBoolean()).isTrue();
    assertThat(third.path("groups")).isEmpty();
    assertThat(third.path("services").fieldNames()).toIterable().containsExactly("gfs", "masters");
    assertThat(get(2, "/health").statusCode()).isEqualTo(200);
    assertThat(get(2, "/health/store").statusCode()).isEqualTo(404);
    assertThat(get(0, "/health/store").statusCode()).isEqualTo(200);
    assertThat(Ports.isFree("127.0.0.1", nodes.places().get(2).redis())).isTrue();
    assertThat(json(0).at("/groups/0/voters").fieldNames())
        .toIterable()
        .containsExactly("n1", "n2");
    nodes.stop();
  }

  private int status() {
    return TroupeCommand.commandLineFor("status")
        .setOut(new PrintWriter(Writer.nullWriter()))
        .execute("status", "--data", folder.toString());
  }

  private JsonNode json(int node) throws Exception {
    return Json.MAPPER.readTree(get(node, "/status").body());
  }

  private HttpResponse<String> get(int node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + nodes.places().get(node).http() + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }
}
