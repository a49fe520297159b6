package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.ClusterOptions;
import dev.troupe.app.setup.ClusterFolders;
import dev.troupe.app.setup.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Writes the folders of a secured cluster on several machines. */
@Command(
    name = "init",
    description = {
      "Prepares a secured cluster on several machines.",
      "Each host, and the administrator, gets a folder of settings, certificates and secrets. "
          + "The command contacts no machine."
    },
    synopsisSubcommandLabel = "[SUBCOMMAND]",
    footer = {"", "docs/operate/cluster.md describes the setup."})
final class InitCommand extends BaseCommand {
  static final int DAYS = 820;

  @Parameters(
      arity = "0..*",
      paramLabel = "HOST",
      description = "The voters' addresses or names, as nodes and clients call them.")
  private final List<String> hosts = new ArrayList<>();

  @Option(
      names = "--with",
      split = ",",
      paramLabel = "ROLE",
      description = "Roles that are off by default, as for `up`.")
  private final List<String> with = new ArrayList<>();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The data folder on each machine (default: data, beside node.conf).")
  private String data;

  @Option(
      names = "--base-port",
      paramLabel = "N",
      description =
          "Each node listens at N + 10 for Redis; the other ports follow (default: 7400).")
  private Integer basePort;

  @Option(
      names = "--out",
      scope = ScopeType.INHERIT,
      paramLabel = "DIR",
      defaultValue = "cluster",
      description = "Where the folders go (default: ${DEFAULT-VALUE}).")
  private Path top;

  @Option(
      names = "--authority",
      scope = ScopeType.INHERIT,
      paramLabel = "DIR",
      description = "The folder with the authority's key (default: authority, beside the others).")
  private Path authority;

  @Option(
      names = "--days",
      scope = ScopeType.INHERIT,
      paramLabel = "N",
      defaultValue = "" + DAYS,
      description = "How long the certificates hold (default: ${DEFAULT-VALUE}).")
  private int days;

  @Override
  public Integer call() throws IOException, GeneralSecurityException {
    if (hosts.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "Name the machines: troupe init HOST1 HOST2 HOST3");
    }
    SortedMap<String, String> voters = new TreeMap<>();
    hosts.forEach(host -> voters.put("n" + (voters.size() + 1), host));
    ClusterFolders folders = folders();
    folders.create(
        new ClusterPlan(
            voters,
            with,
            basePort == null ? ClusterOptions.DEFAULT_BASE_PORT : basePort,
            data == null ? "" : data));
    voters.forEach(this::sayHowToStart);
    println("Then, on any machine: troupe status --config " + admin());
    println(
        "Keep "
            + folders.authority()
            + " away from the nodes; `init add` and `init renew` need it.");
    return ExitCode.OK;
  }

  @Command(name = "add", description = "Writes the folder of one more node.")
  void add(
      @Parameters(paramLabel = "HOST", description = "The node's address or name.") String host,
      @Option(names = "--no-vote", description = "A node without a vote, which joins by itself.")
          boolean noVote)
      throws IOException, GeneralSecurityException {
    ClusterFolders folders = existing();
    String name = folders.add(host, !noVote);
    sayHowToStart(name, host);
    if (!noVote) {
      println(
          "When it serves: troupe members add %s %s --config %s"
              .formatted(name, folders.plan().address(host), admin()));
    }
  }

  @Command(name = "renew", description = "Renews all certificates; the keys stay.")
  void renew() throws IOException, GeneralSecurityException {
    existing().renew().forEach(holder -> println("Renewed " + top.resolve(holder)));
    println("Copy each cert.pem and ca.pem over the old ones. Nodes use them within five minutes.");
  }

  private ClusterFolders existing() {
    if (!hosts.isEmpty() || !with.isEmpty() || data != null || basePort != null) {
      throw CommandFailure.usage(
          "hosts, --with, --data and --base-port are for a new cluster; leave them out with `init add` and `init renew`");
    }
    return folders();
  }

  private ClusterFolders folders() {
    return new ClusterFolders(
        top, authority == null ? top.resolve("authority") : authority, Duration.ofDays(days));
  }

  private Path admin() {
    return top.resolve(ClusterFolders.ADMIN);
  }

  private void sayHowToStart(String name, String host) {
    println(howToStart(top.resolve(name), host));
  }

  static String howToStart(Path folder, String host) {
    return "Copy %s to %s, and run there: troupe node --config %s/node.conf"
        .formatted(folder, host, folder.getFileName());
  }
}
