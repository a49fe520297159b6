package dev.troupe.app.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeFile;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.tls.BadTlsFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reads the administrator's settings, and finds the cluster's voters through the hosts that they
 * list. So the file stays valid while one of those is a member.
 */
public final class AdminFile {
  public static final String NAME = "admin.conf";
  private static final String SECTION = "troupe.admin";

  /** A new JVM's first TLS handshake takes seconds on a busy machine. */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final Path file;
  private final List<String> hosts;
  private final RemoteAccess access;

  private AdminFile(Path file, Config admin) throws BadTlsFile {
    this.file = file;
    this.hosts = admin.getStringList("hosts");
    if (hosts.isEmpty()) {
      throw new ConfigException.BadValue(SECTION + ".hosts", "must name a node");
    }
    Path ca = Path.of(admin.getString("tls.ca"));
    this.access =
        file.endsWith(LoginFile.KEPT)
            ? RemoteAccess.ofLogin(admin.getInt("port"), ca)
            : RemoteAccess.of(
                admin.getInt("port"),
                new LaneSettings.Tls(
                    Path.of(admin.getString("tls.certificate")),
                    Path.of(admin.getString("tls.key")),
                    ca));
  }

  /** The settings in an administrator's folder, or in that of a login; else the same path. */
  public static Path in(Path given) {
    return Stream.of(NAME, LoginFile.KEPT)
        .map(given::resolve)
        .filter(Files::exists)
        .findFirst()
        .orElse(given);
  }

  /**
   * The running cluster; nothing if the file is not an administrator's.
   *
   * @throws CommandFailure with each host's reason, if none answers
   */
  public static Optional<KnownCluster> cluster(Path file) {
    try {
      Config all = ConfigFiles.resolveOwn(ConfigFiles.parseIfThere(file));
      if (all.hasPath(LoginFile.SECTION)) {
        throw CommandFailure.usage(
            "--config: %s is a login; `troupe login %<s` keeps it for all commands"
                .formatted(file));
      }
      return all.hasPath(SECTION)
          ? Optional.of(new AdminFile(file.toAbsolutePath(), all.getConfig(SECTION)).find())
          : Optional.empty();
    } catch (ConfigException | InvalidPathException | BadTlsFile e) {
      throw CommandFailure.usage("--config: " + file + ": " + e.getMessage(), e);
    }
  }

  /** Lets later commands ask this host too. */
  public static void addHost(Path file, String host) throws IOException {
    String text = TextFiles.read(file);
    if (!text.contains('"' + host + '"')) {
      Disk.replace(file, text.stripTrailing() + "\ntroupe.admin.hosts += \"" + host + "\"\n");
    }
  }

  /** The node that has answered comes first, as some commands try the places in their order. */
  private KnownCluster find() {
    JsonNode status = firstAnswer();
    Place asked = NodeFile.place(status);
    List<Place> places = new ArrayList<>(List.of(place(asked.name(), asked.host(), asked.ports())));
    for (var voter : status.at("/groups/0/voters").properties()) {
      if (!voter.getKey().equals(asked.name())) {
        String host = URI.create(voter.getValue().asText()).getHost().replaceAll("[\\[\\]]", "");
        places.add(place(voter.getKey(), host, asked.ports()));
      }
    }
    if (access.isLogin() && isCurrent(status)) {
      LoginFile.follow(file, hosts, places.stream().map(Place::host).toList(), access.port());
    }
    return new KnownCluster(file.getParent(), places, Optional.empty());
  }

  private Place place(String name, String host, Map<String, Integer> ports) {
    return new Place(name, file.getParent(), ports, host, file, Optional.of(access));
  }

  /** Prefers a voter that knows its leader: a removed or cut-off node may list former members. */
  private JsonNode firstAnswer() {
    var answers = new ExecutorCompletionService<JsonNode>(StatusClient.ASKING);
    hosts.forEach(
        host -> {
          var unused = answers.submit(() -> ask(host));
        });
    SortedSet<String> reasons = new TreeSet<>();
    Optional<JsonNode> best = Optional.empty();
    for (int i = 0; i < hosts.size() && best.filter(AdminFile::isCurrent).isEmpty(); i++) {
      try {
        Duration wait = best.isPresent() ? StatusClient.LIMIT : LIMIT.multipliedBy(2);
        Future<JsonNode> next = answers.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
        if (next == null) {
          break;
        }
        best = Optional.of(next.get());
      } catch (ExecutionException e) {
        if (e.getCause() instanceof CommandFailure refusal) {
          throw refusal;
        }
        reasons.add(e.getCause().getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return best.orElseThrow(
        () ->
            new CommandFailure(
                ExitCode.NOBODY,
                "no node answers at its admin port: " + String.join("; ", reasons)));
  }

  private JsonNode ask(String host) throws IOException {
    Place place = place(host, host, NodeFile.USUAL.ports());
    try {
      return NodeRoutes.read(place, "/status", LIMIT);
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(NodeRoutes.address(place) + ": " + e, e);
    }
  }

  private static boolean isCurrent(JsonNode status) {
    return status.at("/groups/0/leader").isTextual()
        && status.at("/groups/0/voters").has(status.path("name").asText());
  }
}
