package dev.troupe.app.cli;

import dev.troupe.app.ExitCode;
import dev.troupe.craq.CraqSimulation;
import dev.troupe.craq.ReadScaling;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Simulated runs of chain replication. */
@Command(
    name = "craq",
    description = {
      "Simulates chain replication, and checks linearizability.",
      "Members and the manager crash, pause and lose links and disks while chains move. "
          + "Exits with 0 only if every seed passes."
    })
final class SimCraqCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Option(
      names = "--read-scaling",
      description = "Run no seeds, and measure reads on chains of 3, 5 and 7 in virtual time.")
  private boolean readScaling;

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    if (readScaling) {
      printReadScaling(out);
      return ExitCode.OK;
    }
    return seeds.play(
        "./troupe sim craq",
        "Four chains on five nodes; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(CraqSimulation.FAULTS.toSeconds()),
        CraqSimulation::new,
        out);
  }

  private static void printReadScaling(PrintWriter out) {
    out.println("One chain and 16 keys. A member takes 1 ms for each message that it receives.");
    out.println("members  writes  reads/s: tail alone  all members  ratio  queries a read");
    for (int members : new int[] {3, 5, 7}) {
      for (int percent : new int[] {0, 1, 5, 20}) {
        ReadScaling tail = ReadScaling.measure(members, true, percent / 100.0);
        ReadScaling all = ReadScaling.measure(members, false, percent / 100.0);
        out.printf(
            Locale.ROOT,
            "%7d  %5d%%  %19.0f  %11.0f  %5.2f  %14.2f%n",
            members,
            percent,
            tail.readsPerSecond(),
            all.readsPerSecond(),
            all.readsPerSecond() / tail.readsPerSecond(),
            all.queriesPerRead());
        out.flush();
      }
    }
  }
}
