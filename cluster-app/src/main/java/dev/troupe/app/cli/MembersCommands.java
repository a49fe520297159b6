package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.options.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** One class for each command below {@code members}. */
final class MembersCommands {

  private MembersCommands() {}

  /** A change of one member. */
  abstract static class Base extends BaseCommand {

    @ParentCommand MembersCommand members;

    @Parameters(index = "0", paramLabel = "NAME", description = "The member: its node's name.")
    String name;

    /** The name, if it can be one. */
    String name() {
      if (!name.matches("[A-Za-z0-9_-]{1,32}")) {
        throw CommandFailure.usage(
            "not a node's name: '" + name + "'; a name has 1 to 32 letters, digits, _ and -");
      }
      return name;
    }
  }

  @Command(
      name = "add",
      description = {
        "Adds a running node, or gives a member a new address.",
        "Start a new node with troupe.node.joins = on. It first receives the log, and has "
            + "a vote when this command exits with 0. A node with troupe.node.seeds has no "
            + "vote, and joins without this command. The steps are in docs/operate/cluster.md."
      })
  static final class Add extends Base {

    @Parameters(
        index = "1",
        paramLabel = "HOST:PORT",
        description = "The node's host and cluster port.")
    String address;

    @Override
    public Integer call() throws Exception {
      int colon = address.lastIndexOf(':');
      String port = address.substring(colon + 1);
      if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
        throw CommandFailure.usage(
            "not an address: '" + address + "'; write HOST:CLUSTER_PORT, as in 10.0.0.4:7412");
      }
      String host = address.substring(0, colon);
      return members.change(MembersClient.add(name(), host, Integer.parseInt(port)));
    }
  }

  @Command(
      name = "remove",
      description = {
        "Moves a node's data to the others, and removes it.",
        "The command shows its progress, and exits with 0 when the node may be switched off. "
            + "If it is interrupted, the move goes on: run it again. A removed leader hands over "
            + "its lead. The node keeps running but refuses clients, so stop it afterwards."
      })
  static final class Remove extends Base {
    @Option(
        names = "--force",
        description = "Move nothing, and give up the data that only this node has.")
    boolean force;

    @Option(names = "--cancel", description = "End an unfinished removal: the node stays.")
    boolean cancel;

    @Override
    public Integer call() throws Exception {
      if (force && cancel) {
        throw CommandFailure.usage("--force and --cancel exclude each other");
      }
      return cancel ? members.keep(name()) : members.remove(name(), force);
    }
  }

  @Command(name = "transfer", description = "Makes a member the leader.")
  static final class Transfer extends Base {
    @Override
    public Integer call() throws Exception {
      return members.change(MembersClient.transfer(name()));
    }
  }
}
