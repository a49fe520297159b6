package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.local.HandStarted;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.place.Place;
import dev.troupe.app.setup.ClusterFolders;
import dev.troupe.app.setup.Successors;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces a voter's machine or disk, and keeps the folders of {@code init} in step. */
@Command(
    name = "replace",
    description = {
      "Replaces a voter's machine or disk.",
      "With the administrator's folder of `init`, it writes the new node's folder. When that node "
          + "runs, it gets the old one's votes, and then the data. For a new disk, name the old "
          + "host. After an interruption, run the command again. Without --timeout it waits 10 "
          + "minutes for the node, and 2 for any other progress."
    })
final class ReplaceCommand extends MembersCommands.Base {
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([0-9]{1,5})");

  @Parameters(
      index = "1",
      paramLabel = "HOST[:PORT]",
      description = "The new node's host, and its cluster port if that is not the others' one.")
  private String address;

  @Option(
      names = "--authority",
      paramLabel = "DIR",
      description = "The folder with the authority's key (default: beside the administrator's).")
  private Path authority;

  @Override
  public Integer call() throws Exception {
    String old = name();
    Matcher both = WITH_PORT.matcher(address);
    String host = bare(both.matches() ? both.group(1) : address);
    if (!Member.isHost(host)) {
      throw CommandFailure.usage("the host '" + host + "' " + Member.HOSTS);
    }
    Optional<Duration> timeout = members.givenLimit();
    KnownCluster cluster = members.cluster();
    List<NodeView> nodes = new StatusClient().ask(cluster.places());
    JsonNode store = MembersRequest.group(MembersRequest.best(nodes)).orElseThrow();
    int port = both.matches() ? Integer.parseInt(both.group(2)) : usualPort(store, host);
    if (port < 1 || port > 65_535) {
      throw CommandFailure.usage("not a port: " + port);
    }
    Optional<Successors> folders = folders(cluster, host);

    String successor =
        new ReplacementWatch(toAsk(nodes), timeout, err())
            .await(
                MembersClient.replace(old, host, port),
                () -> sayHowToStart(folders, hosts(store), host));

    ClusterView view = new ClusterView(new StatusClient().ask(cluster));
    JsonNode group = MembersRequest.group(MembersRequest.best(view.nodes())).orElseThrow();
    if (!successor.equals(old)) {
      HandStarted.remember(cluster, MembersClient.add(successor, host, port), view);
      HandStarted.remember(cluster, MembersClient.remove(old), view);
    }
    if (cluster.remote().isPresent()) {
      AdminFile.addHost(cluster.places().get(0).configFile(), host);
    }
    if (folders.isPresent()) {
      folders.get().finish(hosts(group));
    }
    err()
        .println(
            successor.equals(old)
                ? old + " has its votes and its data"
                : "%s has replaced %s, which may be switched off".formatted(successor, old));
    return members.show(group, view);
  }

  /** The old node loses sight of the leader, so it comes last. */
  private List<Place> toAsk(List<NodeView> nodes) {
    return nodes.stream()
        .filter(NodeView::votes)
        .sorted(
            Comparator.comparing((NodeView it) -> !it.reachable())
                .thenComparing(it -> it.place().name().equals(name)))
        .map(NodeView::place)
        .toList();
  }

  private int usualPort(JsonNode store, String host) {
    List<Integer> ports =
        store.path("voters").valueStream().map(it -> uri(it).getPort()).distinct().toList();
    if (host.equals(hosts(store).get(name))) {
      return uri(store.path("voters").path(name)).getPort();
    } else if (ports.size() != 1) {
      throw CommandFailure.usage("the voters' ports differ: write " + host + ":CLUSTER_PORT");
    }
    return ports.get(0);
  }

  private Optional<Successors> folders(KnownCluster cluster, String host) {
    Path top = cluster.data().toAbsolutePath().normalize().resolve("..").normalize();
    Path keys = authority == null ? top.resolve("authority") : authority;
    if (authority != null && (cluster.remote().isEmpty() || !Files.isDirectory(authority))) {
      throw CommandFailure.usage(
          "--authority names that folder of `troupe init`, and --config the administrator's");
    }
    return cluster.remote().isPresent() && Files.isDirectory(keys)
        ? Optional.of(
            new Successors(
                new ClusterFolders(top, keys, Duration.ofDays(InitCommand.DAYS)), name, host))
        : Optional.empty();
  }

  private void sayHowToStart(
      Optional<Successors> folders, SortedMap<String, String> voters, String host) {
    if (folders.isEmpty()) {
      err()
          .println(
              (host.equals(voters.get(name))
                      ? "Start " + name + " with an empty data folder."
                      : "Start a node on " + host + " with a new name and `joins = on`.")
                  + " On a cluster of `init`, --authority writes its folder.");
      return;
    }
    try {
      Path folder = folders.get().folder(voters);
      err().println(InitCommand.howToStart(folder, host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static SortedMap<String, String> hosts(JsonNode group) {
    SortedMap<String, String> hosts = new TreeMap<>();
    group.path("voters").forEachEntry((voter, at) -> hosts.put(voter, bare(uri(at).getHost())));
    return hosts;
  }

  private static URI uri(JsonNode address) {
    return URI.create(address.asText());
  }

  private static String bare(String host) {
    return host.replaceAll("^\\[(.*)]$", "$1");
  }
}
