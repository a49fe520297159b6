package dev.troupe.app.craq.cli;

import dev.troupe.app.ExitCode;
import dev.troupe.app.options.SimulationCommand;
import dev.troupe.craq.CraqSimulation;
import dev.troupe.craq.ReadScaling;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulated runs of chain replication. */
@Command(
    name = "craq",
    description = {
      "Simulates chain replication, and checks linearizability.",
      "Members and the manager crash, pause and lose links and disks while chains move. "
          + "Exits with 0 only if every seed passes."
    })
final class SimCraqCommand extends SimulationCommand {

  @Option(
      names = "--read-scaling",
      description = "Run no seeds, and measure reads on chains of 3, 5 and 7 in virtual time.")
  private boolean readScaling;

  @Override
  public Integer call() throws Exception {
    PrintWriter out = out();
    if (readScaling) {
      printReadScaling(out);
      return ExitCode.OK;
    }
    return play(
        "./troupe sim craq",
        "Four chains on five nodes",
        CraqSimulation.FAULTS,
        CraqSimulation::new);
  }

  private static void printReadScaling(PrintWriter out) {
    out.println("One chain. A member takes 1 ms for each message that it receives.");
    out.println("Ratios are to the tail alone; the ideal one has no dirty reads and no batches.");
    out.println(" ".repeat(40) + "10,000 keys             16 keys");
    out.println(
        "members  writes  tail's reads/s  ideal  ratio  messages a read  ratio  messages a read");
    for (int members : new int[] {3, 5, 7}) {
      for (int percent : new int[] {0, 1, 5, 20}) {
        double share = percent / 100.0;
        double tail = ReadScaling.measure(members, true, share, 16).readsPerSecond();
        ReadScaling many = ReadScaling.measure(members, false, share, 10_000);
        ReadScaling few = ReadScaling.measure(members, false, share, 16);
        out.printf(
            Locale.ROOT,
            "%7d  %5d%%  %14.0f  %5.2f  %5.2f  %15.2f  %5.2f  %15.2f%n",
            members,
            percent,
            tail,
            ReadScaling.idealRatio(members, share),
            many.readsPerSecond() / tail,
            many.messagesPerRead(),
            few.readsPerSecond() / tail,
            few.messagesPerRead());
        out.flush();
      }
    }
  }
}
