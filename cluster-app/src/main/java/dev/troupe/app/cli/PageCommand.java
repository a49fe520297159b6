package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.login.AdminTunnel;
import dev.troupe.app.login.LoginFile;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.peer.AllowedAccounts;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows a cluster's page on this machine. */
@Command(
    name = "page",
    description = {
      "Prints the address of the cluster's page.",
      "With a login or an administrator's folder, the command forwards a port of this machine's loopback to a node, until Ctrl-C."
    })
final class PageCommand extends BaseCommand {
  @Mixin private LocalOptions options;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "The port to forward (default: any that is free).")
  private int port;

  @Option(names = "--open", description = "Forward for every account of this machine.")
  private boolean open;

  @Override
  public Integer call() throws IOException {
    if (port < 0 || port > 65_535) {
      throw CommandFailure.usage("--port must be 1 to 65535, not " + port);
    }
    KnownCluster cluster = options.require();
    if (cluster.remote().isEmpty()) {
      println(
          new StatusClient()
              .ask(cluster.places()).stream()
                  .filter(NodeView::reachable)
                  .findFirst()
                  .orElseThrow(
                      () ->
                          new CommandFailure(
                              ExitCode.NOBODY,
                              "no node answers; start the nodes, or name their cluster with --data or --config"))
                  .place()
                  .page());
      return ExitCode.OK;
    }
    AllowedAccounts accounts = open ? AllowedAccounts.ALL : AllowedAccounts.OWN;
    try (AdminTunnel tunnel = new AdminTunnel(cluster.places(), port, accounts, err()::println)) {
      println("http://" + Place.LOOPBACK + ":" + tunnel.port() + "/");
      if (cluster.remote().orElseThrow().isLogin()) {
        err()
            .println(
                "the browser asks for the NAME:SECRET in "
                    + cluster.data().resolve(LoginFile.USER));
      }
      tunnel.run();
    }
    return ExitCode.OK;
  }
}
