package dev.troupe.bench.cli;

import dev.troupe.bench.node.MachineKind;
import dev.troupe.bench.node.NodeServer;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** One node that may be killed, as the other commands start it. */
@Command(name = "node", hidden = true, description = "One node of those that are measured.")
final class NodeCommand implements Callable<Integer> {

  @Mixin private PlaceOptions place;

  @Option(names = "--machine", required = true)
  private MachineKind machine;

  @Override
  public Integer call() throws Exception {
    PrintStream client = System.out;
    System.setOut(System.err); // what libraries print is not for the client
    new NodeServer(client).run(place.get(), machine, System.in);
    return 0;
  }
}
