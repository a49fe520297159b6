package dev.troupe.bench.aurora;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.PostgresServers;
import dev.troupe.bench.launch.Program;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.work.Stints;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Starts the servers that each part of the benchmark needs, and leaves none behind. */
public final class AuroraBench {
  public static final List<String> SYSTEMS = List.of(Loads.OURS, Loads.POSTGRES);

  /** What can be measured by itself. */
  public enum Part {
    LOAD,
    TAKEOVER,
    REPAIR
  }

  /** The rates, which are empty without {@link Part#LOAD}, and all other figures. */
  public record Result(Stints stints, Figures figures) {
    /** For people. */
    public String table() {
      String rates = stints.works().isEmpty() ? "" : stints.table(Loads.WORKS, SYSTEMS) + "\n\n";
      return rates + figures.table();
    }
  }

  private AuroraBench() {}

  /** Measures. */
  public static Result run(Plan plan, Set<Part> parts)
      throws IOException, InterruptedException, SQLException {
    Path folder = plan.folder();
    PostgresServers postgres = new PostgresServers(folder.resolve("postgresql"));
    Pgbench pgbench = new Pgbench(postgres.program("pgbench"), folder, plan.clients());
    Cluster three = new Cluster(plan.launcher(), folder.resolve("three"), "");
    Cluster four = new Cluster(plan.launcher(), folder.resolve("four"), Faults.IMPATIENT);
    Figures figures = new Figures(plan.progress());
    Faults faults = new Faults(plan, pgbench, figures);
    Stints stints = new Stints();
    List<String> version = List.of(postgres.program("postgres").toString(), "--version");
    plan.progress()
        .accept(
            "Troupe %s beside %s"
                .formatted(
                    TroupeNodes.version(plan.launcher()),
                    Program.run(version, Duration.ofMinutes(1)).out().strip()));
    Folders.empty(folder);
    AtExit servers =
        AtExit.of(
            () -> {
              postgres.close();
              three.close();
              four.close();
            });
    try (servers) {
      if (parts.contains(Part.LOAD) || parts.contains(Part.TAKEOVER)) {
        plan.progress().accept("starting three nodes, and filling pgbench's tables");
        three.start(3);
        pgbench.initialize(three.writerFirst().get(0).server(), plan.scale());
      }
      if (parts.contains(Part.LOAD)) {
        plan.progress().accept("starting PostgreSQL with two standbys, and filling its tables");
        stints = new Loads(plan, pgbench, three, postgres, figures).run();
        postgres.close();
      }
      if (parts.contains(Part.TAKEOVER)) {
        faults.takeovers(three);
      }
      if (parts.contains(Part.REPAIR)) {
        three.close();
        plan.progress().accept("starting four nodes, to kill one");
        four.start(4);
        faults.repair(four);
      }
      return new Result(stints, figures);
    } finally {
      Folders.delete(folder);
    }
  }
}
