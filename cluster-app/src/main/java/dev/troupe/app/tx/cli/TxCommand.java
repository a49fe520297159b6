package dev.troupe.app.tx.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.ShardsClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.net.LaneSettings;
import dev.troupe.shards.Shards;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Resolution;
import dev.troupe.tx.TxId;
import dev.troupe.tx.Unfinished;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Transactions that wait, in the store or in an application. */
@Command(
    name = "tx",
    description = {
      "Lists and resolves transactions that are in doubt.",
      "It also lists and dismisses heuristic outcomes.",
      "A SITE is a group of the store, such as kv2. An application's coordinator or "
          + "participant is NAME@HOST:PORT of its data port. For a replicated site, add each "
          + "further HOST:PORT after a comma."
    },
    synopsisSubcommandLabel = "COMMAND")
final class TxCommand extends BaseCommand {
  private static final String ROW = "%-34s %-12s %-10s %-21s %s%n";

  record Row(String id, String site, String state, String since, List<String> waitsFor) {
    static Row of(
        Object id, String site, boolean committed, long sinceMillis, List<String> waitsFor) {
      return new Row(
          id.toString(),
          site,
          committed ? "committed" : "prepared",
          Instant.ofEpochSecond(sinceMillis / 1000).toString(),
          waitsFor);
    }
  }

  /** {@code decision} is what the site was told to do. */
  record HeuristicRow(String id, String site, String decision, String since, String what) {
    static HeuristicRow of(HeuristicOutcome outcome) {
      return new HeuristicRow(
          outcome.id().toString(),
          outcome.site(),
          outcome.committed() ? "commit" : "abort",
          Instant.ofEpochSecond(outcome.sinceMillis() / 1000).toString(),
          outcome.what());
    }
  }

  private record Listing(List<Unfinished> waiting, List<HeuristicOutcome> heuristics) {}

  @Mixin private LocalOptions options;

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Time limit of each site's answer (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  @Option(
      names = "--tls",
      scope = ScopeType.INHERIT,
      arity = "3",
      paramLabel = "PEM",
      description = "Certificate, key and authority, if the application's data port has TLS.")
  private List<Path> tls;

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(), "Missing command after `tx`: in-doubt, resolve or dismiss.");
  }

  @Command(
      name = "in-doubt",
      description = {
        "Lists waiting transactions, and the sites that they wait for.",
        "An application's coordinator also lists heuristic outcomes: branches that a database or "
            + "an operator has ended without it."
      })
  int inDoubt(
      @Parameters(
              paramLabel = "SITE",
              arity = "0..*",
              description = "The sites to ask (default: all groups of the store).")
          List<String> sites,
      @Option(names = "--json", description = "Print one JSON object and nothing else.")
          boolean json) {
    List<Row> rows = new ArrayList<>();
    List<HeuristicRow> heuristics = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (String site : sites == null ? store().placement().allGroups() : sites) {
      try {
        list(site, rows, heuristics);
      } catch (CommandFailure e) {
        if (e.exitCode() != ExitCode.DEGRADED) {
          throw e;
        }
        err().println(e.getMessage());
        silent.add(site);
      }
    }
    PrintWriter out = out();
    if (json) {
      out.println(
          Json.MAPPER
              .valueToTree(
                  new TreeMap<>(
                      Map.of("transactions", rows, "heuristic", heuristics, "silent", silent)))
              .toString());
    } else if (!rows.isEmpty() || !heuristics.isEmpty()) {
      out.printf(ROW, "transaction", "site", "state", "since", "waits for");
      rows.forEach(
          row ->
              out.printf(
                  ROW,
                  row.id(),
                  row.site(),
                  row.state(),
                  row.since(),
                  String.join(", ", row.waitsFor())));
      heuristics.forEach(
          row ->
              out.printf(
                  ROW,
                  row.id(),
                  row.site(),
                  "heuristic",
                  row.since(),
                  "`tx dismiss`: it was to " + row.decision() + ", but " + row.what()));
    } else if (silent.isEmpty()) {
      out.println("no transaction is in doubt");
    }
    out.flush();
    return silent.isEmpty() ? ExitCode.OK : ExitCode.DEGRADED;
  }

  private void list(String site, List<Row> rows, List<HeuristicRow> heuristics) {
    if (isGroup(site)) {
      store()
          .inDoubt(site)
          .forEach(
              one ->
                  rows.add(
                      Row.of(one.id(), site, one.committed(), one.sinceMillis(), one.waitsFor())));
      return;
    }
    ApplicationSite there = application(site);
    String name = there.site().name();
    Listing listing =
        there.ask(
            (client, at) ->
                client.inDoubt(at).thenCombine(client.heuristicOutcomes(at), Listing::new));
    for (Unfinished one : listing.waiting()) {
      rows.add(Row.of(one.id(), name, one.committed(), one.sinceMillis(), one.waitsFor()));
    }
    listing.heuristics().forEach(outcome -> heuristics.add(HeuristicRow.of(outcome)));
  }

  @Command(
      name = "resolve",
      description = {
        "Ends a transaction at one site by hand.",
        "Use it only if the site that the transaction waits for is gone for good."
      })
  int resolve(
      @Parameters(paramLabel = "SITE", description = "The site at which the transaction waits.")
          String site,
      @Parameters(
              paramLabel = "TRANSACTION",
              description = "The transaction's id, as `tx in-doubt` shows it.")
          String id,
      @Parameters(
              paramLabel = "HOW",
              description = "commit or abort at a participant, forget at a coordinator.")
          String how,
      @Option(names = "--force", description = "Resolve despite the warning.") boolean force) {
    Resolution resolution =
        Stream.of(Resolution.values())
            .filter(one -> one.name().equalsIgnoreCase(how))
            .findFirst()
            .orElseThrow(() -> CommandFailure.usage("HOW is commit, abort or forget, not " + how));
    if (isGroup(site) && resolution != Resolution.ABORT) {
      throw CommandFailure.usage(
          "a group of the store can only abort: the writes are with the coordinator. Give abort, or bring the coordinating group back");
    }
    err()
        .println(
            "warning: if another site ends this transaction differently, half of it stays done, and nothing undoes that");
    if (!force) {
      throw CommandFailure.failed(
          "nothing is changed: bring the missing site back, or add --force if it is gone for good");
    }
    if (isGroup(site)) {
      store().abort(site, id);
    } else {
      TxId parsed = ApplicationSite.parsed("the id of a transaction", id, TxId::parse);
      application(site).ask((client, there) -> client.resolve(there, parsed, resolution));
    }
    println(id + ": " + how.toLowerCase(Locale.ROOT) + " at " + site);
    return ExitCode.OK;
  }

  @Command(
      name = "dismiss",
      description = {
        "Drops the record of a transaction's heuristic outcome.",
        "It changes no data: mend those first."
      })
  int dismiss(
      @Parameters(
              paramLabel = "SITE",
              description = "The site that has listed the outcome, usually the coordinator.")
          String site,
      @Parameters(
              paramLabel = "TRANSACTION",
              description = "The transaction's id, as `tx in-doubt` shows it.")
          String id) {
    if (isGroup(site)) {
      throw CommandFailure.usage(
          "a group of the store keeps no heuristic outcomes, so it has none to dismiss; name the coordinator of an application");
    }
    TxId parsed = ApplicationSite.parsed("the id of a transaction", id, TxId::parse);
    application(site).ask((client, there) -> client.dismiss(there, parsed));
    println(id + ": dismissed at " + site);
    return ExitCode.OK;
  }

  private static boolean isGroup(String site) {
    return site.matches(Shards.FIRST_GROUP + "[0-9]*");
  }

  private Duration limit() {
    return TimeLimit.of(timeoutSeconds, 1);
  }

  private ShardsClient store() {
    return new ShardsClient(options.require().places(), limit());
  }

  private ApplicationSite application(String site) {
    return ApplicationSite.of(
        site,
        Optional.ofNullable(tls)
            .map(files -> new LaneSettings.Tls(files.get(0), files.get(1), files.get(2)))
            .or(options::administratorTls),
        limit());
  }
}
