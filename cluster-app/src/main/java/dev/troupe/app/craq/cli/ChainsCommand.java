package dev.troupe.app.craq.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.craq.ChainsClient;
import dev.troupe.app.options.ClusterCommand;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The chains of the role {@code craq}; below it the commands that move them. */
@Command(
    name = "chains",
    description = {
      "Shows the chains behind the memcached ports.",
      "Each has its members from head to tail, its epoch, and the most writes that a member lags."
    },
    synopsisSubcommandLabel = "[SUBCOMMAND]")
final class ChainsCommand extends ClusterCommand {
  private static final String ROW = "%5s %5s %5s %10s %13s  %s%n";

  @Override
  public Integer call() {
    return show("");
  }

  @Command(name = "drain", description = "Begins to move all chains off a node.")
  int drain(@Parameters(paramLabel = "NODE", description = "The node's name.") String node) {
    return show("/drain?node=" + URLEncoder.encode(node, UTF_8));
  }

  @Command(name = "undrain", description = "Lets a drained node take chains again.")
  int undrain(@Parameters(paramLabel = "NODE", description = "The node's name.") String node) {
    return show("/undrain?node=" + URLEncoder.encode(node, UTF_8));
  }

  @Command(
      name = "abandon-lost",
      description = {
        "Gives up the items of chains that have lost all copies.",
        "Those chains start empty. A node that is away counts as lost once it is drained."
      })
  int abandonLost() {
    return show("/abandon-lost");
  }

  private int show(String change) {
    JsonNode status = ChainsClient.ask(options.require().places(), change);
    PrintWriter out = out();
    if (json) {
      out.println(status);
    } else {
      out.printf(Locale.ROOT, ROW, "CHAIN", "EPOCH", "LAG", "ITEMS", "BYTES", "HEAD TO TAIL");
      status.path("chains").forEach(chain -> printChain(out, chain));
      out.println();
      status.path("nodes").forEach(node -> out.println(describe(node)));
      out.println(status.path("settled").asBoolean() ? "settled" : "not settled");
    }
    out.flush();
    return ExitCode.OK;
  }

  private static void printChain(PrintWriter out, JsonNode chain) {
    StringJoiner members = new StringJoiner(" > ");
    long lag = 0;
    for (JsonNode member : chain.path("members")) {
      String state = member.path("state").asText();
      boolean serves = state.matches("head|middle|tail|alone");
      members.add(member.path("node").asText() + (serves ? "" : " (" + state + ")"));
      lag = Math.max(lag, member.path("lag").asLong());
    }
    out.printf(
        Locale.ROOT,
        ROW,
        chain.path("number"),
        chain.path("epoch"),
        lag,
        chain.path("items"),
        chain.path("bytes"),
        members);
  }

  private static String describe(JsonNode node) {
    return node.path("name").asText()
        + ": "
        + node.path("chains")
        + " chains"
        + (node.path("alive").asBoolean() ? "" : ", away")
        + (node.path("drained").asBoolean() ? ", drained" : "")
        + (node.path("full").asBoolean() ? ", disk full" : "");
  }
}
