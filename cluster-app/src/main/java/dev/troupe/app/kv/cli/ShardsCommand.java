package dev.troupe.app.kv.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.client.ShardsClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.ClusterCommand;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.shards.Placement;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Hosting;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Which group of the store has which shard; below it the commands that change that. */
@Command(
    name = "shards",
    description = {
      "Shows and moves the store's 64 shards among its groups.",
      "A change waits until the shards have moved. Clients work meanwhile, and Ctrl-C "
          + "ends only the wait."
    },
    synopsisSubcommandLabel = "[SUBCOMMAND]")
public final class ShardsCommand extends ClusterCommand {

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to wait without any progress (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  @Override
  public Integer call() {
    ShardsClient client = client();
    Placement now = client.placement();
    return print(now.latest(), now.transfers(), client.hosting());
  }

  @Command(
      name = "join",
      description = {
        "Adds groups, and gives them their share of the shards.",
        "The first join cannot be undone. It ends open sessions and confines scripts to "
            + "their KEYS. Nodes of versions without shards must not run afterwards."
      })
  int join(
      @Parameters(
              paramLabel = "GROUP",
              arity = "0..*",
              description = "kv2 to kv16, or to kv64 in a spread store (default: the next).")
          List<String> groups) {
    return change("join", Map.of("groups", groups == null ? nextName() : lowerCase(groups)));
  }

  private List<String> nextName() {
    ShardsClient client = client();
    int most = client.hosting().isPresent() ? Shards.MOST_SPREAD_GROUPS : Shards.MOST_GROUPS;
    List<String> names = ShardsClient.freeNames(client.placement().latest(), 1, most);
    if (names.isEmpty()) {
      throw CommandFailure.failed(
          "the store has all its " + most + " groups, so no further one can join");
    }
    return names;
  }

  @Command(
      name = "spread",
      description = {
        "Lets each group but kv live on a few of all nodes, so that more nodes hold more keys.",
        "Nodes without a vote then hold keys too. It cannot be undone, and it begins the "
            + "limits of the first join."
      })
  int spread(
      @Option(
              names = "--copies",
              paramLabel = "N",
              description = "The members of each group, 3 to 9 (default: as before, at first 3).")
          Integer copies) {
    ShardsClient client = client();
    client.spread(copies != null ? copies : client.hosting().map(Hosting::copies).orElse(3));
    return printWhenDone(client);
  }

  @Command(name = "leave", description = "Gives the shards of groups to the others.")
  int leave(
      @Parameters(
              paramLabel = "GROUP",
              arity = "1..*",
              description = "A group's name, as `shards` lists it.")
          List<String> groups) {
    return change("leave", Map.of("groups", lowerCase(groups)));
  }

  @Command(name = "move", description = "Gives one shard to a group, until the next balancing.")
  int move(
      @Parameters(paramLabel = "SHARD", description = "0 to 63: a key's slot, divided by 256.")
          int shard,
      @Parameters(paramLabel = "GROUP", description = "A group's name, as `shards` lists it.")
          String group) {
    return change("move", Map.of("shard", shard, "group", group.toLowerCase(Locale.ROOT)));
  }

  @Command(name = "rebalance", description = "Evens the groups out, with the fewest moves.")
  int rebalance() {
    return change("rebalance", Map.of());
  }

  @Command(name = "query", description = "Shows an earlier configuration.")
  int query(
      @Parameters(
              paramLabel = "NUMBER",
              description = "The configuration's number; the first is 0.")
          int number) {
    ShardConfiguration found = client().configuration("query", Map.of("number", number));
    if (found.number() != number) {
      throw CommandFailure.failed(
          "no configuration has that number; the configurations are 0 to " + found.number());
    }
    return print(found, List.of(), Optional.empty());
  }

  /** Lets groups join until there are so many. */
  public static void grow(ShardsClient client, int groups, PrintWriter err) {
    ShardConfiguration now = client.placement().latest();
    if (now.groups().size() > groups) {
      err.println(
          "the store keeps its "
              + now.groups().size()
              + " groups: `troupe shards leave` takes one away");
    } else if (now.groups().size() < groups) {
      client.configuration(
          "join", Map.of("groups", ShardsClient.freeNames(now, groups - now.groups().size())));
    }
    client.awaitTransfers(screen(err));
  }

  private static Screen screen(PrintWriter err) {
    return new Screen(err, System.console() != null, Duration.ofSeconds(2));
  }

  private static List<String> lowerCase(List<String> names) {
    return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
  }

  private ShardsClient client() {
    Duration limit = TimeLimit.of(timeoutSeconds, 1);
    return new ShardsClient(options.require().places(), limit);
  }

  private int change(String what, Map<String, ?> arguments) {
    ShardsClient client = client();
    client.configuration(what, arguments);
    return printWhenDone(client);
  }

  private int printWhenDone(ShardsClient client) {
    Screen screen = screen(err());
    ShardConfiguration reached = client.awaitTransfers(screen).latest();
    client.awaitMoves(screen);
    return print(reached, List.of(), client.hosting());
  }

  private int print(
      ShardConfiguration configuration,
      List<Placement.Transfer> transfers,
      Optional<Hosting> hosting) {
    PrintWriter out = out();
    if (json) {
      ObjectNode all = Json.MAPPER.valueToTree(configuration);
      all.set("transfers", Json.MAPPER.valueToTree(transfers));
      hosting.ifPresent(now -> new NodeShares(configuration, now).addTo(all));
      out.println(all);
    } else {
      out.println(
          "configuration "
              + configuration.number()
              + (transfers.isEmpty() ? "" : ", " + transfers.size() + " shards still to move"));
      configuration
          .groups()
          .forEach(
              group ->
                  out.printf(
                      "%-5s %2s shards: %s%n",
                      group, configuration.shardsOf(group), ranges(configuration.owners(), group)));
      hosting.ifPresent(now -> out.print("\n" + new NodeShares(configuration, now).table()));
    }
    out.flush();
    return ExitCode.OK;
  }

  private static String ranges(List<String> owners, String group) {
    List<String> ranges = new ArrayList<>();
    for (int first = 0, last = 0; last < owners.size(); last++) {
      if (!owners.get(last).equals(group)) {
        first = last + 1;
      } else if (last + 1 == owners.size() || !owners.get(last + 1).equals(group)) {
        ranges.add(first == last ? "" + first : first + "-" + last);
      }
    }
    return String.join(" ", ranges);
  }
}
