package dev.troupe.bench.cli;

import dev.troupe.bench.drive.ServerProcess;
import dev.troupe.bench.groups.GroupsNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** One node with many groups, as {@link GroupsCommand} starts it. */
@Command(name = "groups-server", hidden = true, description = "One node with many groups.")
final class GroupsServerCommand implements Callable<Integer> {

  @Option(names = "--groups", required = true)
  private int groups;

  @Mixin private PlaceOptions place;

  @Override
  public Integer call() throws Exception {
    return ServerProcess.serve(() -> GroupsNode.start(place.get(), groups));
  }
}
