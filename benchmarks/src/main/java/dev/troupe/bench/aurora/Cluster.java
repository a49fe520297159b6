package dev.troupe.bench.aurora;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.bench.aurora.Pgbench.Server;
import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Our nodes with the database, and what they tell over HTTP. */
final class Cluster {
  private static final String ROLES = "troupe.node { roles = [store, gfs], with = [aurora] }\n";
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final long POLL_MILLIS = 100;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final TroupeNodes all;
  private final List<Node> nodes = new ArrayList<>();

  /** One of them. */
  record Node(String name, ProcessHandle process, int httpPort, int sqlPort) {
    Server server(String database) {
      return new Server(
          "host=127.0.0.1 port=" + sqlPort + " user=bench dbname=" + database,
          "jdbc:postgresql://127.0.0.1:" + sqlPort + "/" + database + "?user=bench");
    }

    Server server() {
      return server("bench");
    }

    /** Its counters of the volume, by names such as {@code redo_bytes}. */
    Map<String, Double> counters() throws IOException, InterruptedException {
      return get("/metrics")
          .lines()
          .filter(line -> line.matches("troupe_aurora_\\w+_total[{ ].*"))
          .collect(
              Collectors.toMap(
                  line -> line.substring("troupe_aurora_".length(), line.indexOf("_total")),
                  line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)),
                  Double::sum));
    }

    /** Whether its port still takes connections. */
    boolean answers() {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), sqlPort)) {
        return socket.isConnected();
      } catch (IOException refused) {
        return false;
      }
    }

    private String get(String path) throws IOException, InterruptedException {
      URI uri = URI.create("http://127.0.0.1:" + httpPort + path);
      HttpRequest request = HttpRequest.newBuilder(uri).timeout(LIMIT).build();
      HttpResponse<String> answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IOException(uri + ": " + answer.body());
      }
      return answer.body();
    }

    /** Polls the manager's view of the volume until it is as wanted. */
    JsonNode await(Predicate<JsonNode> wanted) throws IOException, InterruptedException {
      for (long end = System.nanoTime() + LIMIT.toNanos(); ; Thread.sleep(POLL_MILLIS)) {
        String last;
        try {
          last = get("/page/aurora/volume");
          JsonNode volume = new ObjectMapper().readTree(last);
          if (wanted.test(volume)) {
            return volume;
          }
        } catch (IOException managerIsMoving) {
          last = managerIsMoving.toString();
        }
        if (System.nanoTime() - end > 0) {
          throw new IOException("the volume does not settle: " + last);
        }
      }
    }
  }

  Cluster(Path launcher, Path folder, String settings) {
    all = new TroupeNodes(launcher, folder, ROLES + settings);
  }

  void start(int count) throws IOException, InterruptedException {
    all.start(count);
    find();
  }

  void revive() throws IOException, InterruptedException {
    all.revive();
    find();
  }

  private void find() throws IOException, InterruptedException {
    nodes.clear();
    for (JsonNode node : all.anyStatus().path("nodes")) {
      nodes.add(
          new Node(
              node.path("name").asText(),
              ProcessHandle.of(node.path("pid").asLong())
                  .orElseThrow(() -> new IOException("a node has ended: " + node)),
              node.at("/ports/http").asInt(),
              node.at("/ports/sql").asInt()));
    }
  }

  /** The writer and then the others, once the volume is settled. */
  List<Node> writerFirst() throws IOException, InterruptedException {
    String writer =
        nodes.get(0).await(it -> it.path("settled").asBoolean()).path("writer").asText();
    List<Node> sorted = new ArrayList<>();
    nodes.forEach(node -> sorted.add(node.name().equals(writer) ? 0 : sorted.size(), node));
    return sorted;
  }

  /** Adds random rows until the database has so many MiB, and returns its size. */
  static long grow(Server server, int mebibytes) throws SQLException {
    server.execute("CREATE TABLE IF NOT EXISTS ballast (bytes BLOB)");
    while (true) {
      long size =
          server.numbers("PRAGMA page_count").get(0) * server.numbers("PRAGMA page_size").get(0);
      if (size >> 20 >= mebibytes) {
        return size >> 20;
      }
      server.execute(
          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1024)"
              + " INSERT INTO ballast SELECT randomblob(4000) FROM n");
    }
  }

  List<ProcessHandle> processes() {
    return all.processes();
  }

  void close() {
    all.close();
  }
}
