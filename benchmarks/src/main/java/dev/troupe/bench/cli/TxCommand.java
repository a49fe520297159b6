package dev.troupe.bench.cli;

import dev.troupe.bench.result.Transport;
import dev.troupe.bench.result.Transport.Carrier;
import dev.troupe.bench.tx.LibraryBench;
import dev.troupe.bench.tx.TxBench;
import dev.troupe.bench.work.Stints;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./troupe bench tx}. */
@Command(
    name = TxCommand.NAME,
    description = {
      "Measures transactions across groups beside PostgreSQL.",
      "PostgreSQL uses PREPARE TRANSACTION. The benchmark also compares SET and GET on "
          + "three groups and on one.",
      "The parts tables, entities and xa measure the library actors-2pc: its tables and entities "
          + "beside PostgreSQL, and two databases beside Narayana."
    })
final class TxCommand extends ReportingCommand {
  static final String NAME = "tx";

  enum Part {
    STORE,
    TABLES,
    ENTITIES,
    XA
  }

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "64",
      description = "Concurrent clients (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Mixin TurnOptions turns = new TurnOptions(4, 80);

  @Option(
      names = "--transport",
      paramLabel = "NAME",
      defaultValue = "artery",
      description = "What carries the store's Raft: artery or lane (default: ${DEFAULT-VALUE}).")
  private Carrier carrier;

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      defaultValue = "store,tables,entities,xa",
      description = "Parts to measure (default: ${DEFAULT-VALUE}).")
  private List<Part> only;

  @Override
  public Integer call() throws Exception {
    reporting.within("--clients", clients, 1, 256);
    turns.check(reporting, 0);
    Transport transport = Transports.ours(spec, carrier, false);
    Map<String, Stints> all = new LinkedHashMap<>();
    List<String> tables = new ArrayList<>();
    Duration turn = Duration.ofSeconds(turns.seconds);
    Path launcher = only.contains(Part.STORE) ? Launcher.path(spec) : null;
    reporting.begin(transport);
    if (only.contains(Part.STORE)) {
      TxBench.Figures store =
          new TxBench(
                  launcher,
                  reporting.data(NAME),
                  transport,
                  clients,
                  turns.runs,
                  turn,
                  Duration.ofSeconds(turns.warmUp),
                  reporting::progress)
              .run();
      all.put("transfers", store.transfers());
      all.put("commands", store.commands());
      tables.add(store.transfers().table(TxBench.TRANSFERS));
      tables.add(store.commands().table(TxBench.COMMANDS));
    }
    LibraryBench library =
        new LibraryBench(
            reporting.data(NAME),
            clients,
            turns.runs,
            turn,
            Duration.ofSeconds(turns.warmUp),
            reporting::progress);
    if (only.contains(Part.TABLES)) {
      all.put("tables", library.tables());
      tables.add(all.get("tables").table(TxBench.TRANSFERS));
    }
    if (only.contains(Part.ENTITIES)) {
      all.put("entities", library.entities());
      tables.add(all.get("entities").table(TxBench.TRANSFERS));
    }
    if (only.contains(Part.XA)) {
      all.put("xa", library.databases());
      tables.add(all.get("xa").table(TxBench.TRANSFERS));
    }
    Map<String, Object> summary = new LinkedHashMap<>();
    all.forEach((name, stints) -> summary.put(name, stints.summary()));
    reporting.end(
        NAME,
        String.join("\n", tables),
        turns.with(Map.of("clients", clients, "transport", carrier.toString())),
        summary,
        all.values().stream().flatMap(stints -> stints.samples().stream()).toList());
    return 0;
  }
}
