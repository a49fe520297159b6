package dev.troupe.company.machines;

import static dev.troupe.testing.TimeFactor.dilated;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One of the machines, with the folders that a real one has, and the node that runs on it. */
final class Machine {

  static final int REDIS_PORT = 7410;
  static final int HTTP_PORT = 7411;
  static final int CLUSTER_PORT = 7412;

  /** For a command, and for the start or end of a node. */
  private static final Duration LIMIT = dilated(Duration.ofMinutes(2));

  private static final Duration STATUS_LIMIT = Duration.ofSeconds(3);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final JsonNode NO_ANSWER = MissingNode.getInstance();
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(STATUS_LIMIT)
          .build();

  private final String name;
  private final String address;
  private final String settings;
  private final Path root;
  private final Path troupe;
  private Process node;

  /**
   * @param settings for its file, beside {@code troupe.node}
   * @param root what stands for the machine's {@code /}
   * @param troupe the command line
   */
  Machine(String name, String address, String settings, Path root, Path troupe) {
    this.name = name;
    this.address = address;
    // The switch forwards to the machine's loopback, where Linux knows no account for it.
    this.settings = settings + "\ntroupe.allowed-accounts = [\"*\"]";
    this.root = root;
    this.troupe = troupe;
  }

  String name() {
    return name;
  }

  String address() {
    return address;
  }

  /** Where the machine's configuration is. */
  Path etc() {
    return root.resolve("etc/troupe");
  }

  private Path config() {
    return etc().resolve("node.conf");
  }

  /** Writes the file that docs/reference/setups.md shows, with other folders. */
  void configure(List<Machine> members, String more) throws IOException {
    StringBuilder hosts = new StringBuilder();
    members.forEach(it -> hosts.append("    %s.host = %s%n".formatted(it.name, it.address)));
    Files.writeString(
        config(),
        """
        troupe.node {
          name = %s
          data = "%s"
          members {
        %s  }
          %s
          redis-password-file = "%s/password"
          %s
        }
        %s
        """
            .formatted(name, root.resolve("var/lib/troupe"), hosts, tls(), etc(), more, settings));
  }

  /** Writes the file of a node without a vote. On all machines it is the same but for the name. */
  void configureSeed(Machine seed, String roles) throws IOException {
    Files.writeString(
        config(),
        """
        troupe.node {
          name = %s
          seeds = ["%s"]
          roles = %s
          tls { certificate = ${etc}/node.pem, key = ${etc}/key.pem, ca = ${etc}/ca.pem }
        }
        etc = "%s/"${troupe.node.name}"/etc/troupe"
        %s
        """
            .formatted(name, seed.address, roles, root.getParent(), settings));
  }

  private String tls() {
    return Files.exists(etc().resolve("node.pem"))
        ? "tls { certificate = \"%1$s/node.pem\", key = \"%1$s/key.pem\", ca = \"%1$s/ca.pem\" }"
            .formatted(etc())
        : "";
  }

  void start() throws IOException {
    node = process(root.resolve("node.txt"), "node", "--config", config().toString());
  }

  private Process process(Path said, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", name));
    command.add(troupe.toString());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(said.toFile()))
        .start();
  }

  /** Tells the node to end, as the system does when the machine is shut down, and waits for it. */
  void stop() throws InterruptedException {
    node.destroy();
    if (!node.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException(name + " does not end within " + LIMIT);
    }
  }

  /** Ends the node without a warning. */
  void kill() throws InterruptedException {
    node.destroyForcibly().waitFor();
  }

  /**
   * Waits until the node answers. A first member refuses, and slowly, until the others have come.
   */
  void awaitAnswer() {
    Await.until(
        name + " answers: " + root.resolve("node.txt"),
        LIMIT,
        () -> !node.isAlive() || !status(LIMIT).join().equals(NO_ANSWER));
    if (!node.isAlive()) {
      throw new IllegalStateException(name + " does not start: " + root.resolve("node.txt"));
    }
  }

  /**
   * Runs a command at the machine's terminal, and returns what it said.
   *
   * @throws IllegalStateException with what it said, if it fails
   */
  String run(String... arguments) throws IOException, InterruptedException {
    Path said = root.resolve("command.txt");
    Files.deleteIfExists(said);
    Process command = process(said, arguments);
    boolean ended = command.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
    command.destroyForcibly();
    if (!ended || command.exitValue() != 0) {
      throw new IllegalStateException(
          "`troupe %s` on %s: %s"
              .formatted(String.join(" ", arguments), name, Files.readString(said).strip()));
    }
    return Files.readString(said);
  }

  /** Runs a command for the cluster of this machine's node. */
  String troupe(String... arguments) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--config=" + config());
    return run(all.toArray(String[]::new));
  }

  boolean wasStarted() {
    return node != null;
  }

  /** What the node says of itself; missing if it does not answer in time. */
  CompletableFuture<JsonNode> status() {
    return status(STATUS_LIMIT);
  }

  private CompletableFuture<JsonNode> status(Duration limit) {
    URI uri = URI.create("http://%s:%d/status".formatted(address, HTTP_PORT));
    HttpRequest request = HttpRequest.newBuilder(uri).timeout(limit).build();
    return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .handle((answer, failure) -> failure == null ? read(answer.body()) : NO_ANSWER);
  }

  private static JsonNode read(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("not JSON: " + body, e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
