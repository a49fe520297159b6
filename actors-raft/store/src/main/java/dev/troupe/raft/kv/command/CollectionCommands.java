package dev.troupe.raft.kv.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The table of this package's commands. */
public final class CollectionCommands {
  private static final Map<String, Command> ALL = new LinkedHashMap<>();

  static {
    ListCommands.declare(new Declarations("list", ALL));
    ListPops.declare(new Declarations("list", ALL));
    HashCommands.declare(new Declarations("hash", ALL));
    SetCommands.declare(new Declarations("set", ALL));
    SortedSetCommands.declare(new Declarations("sortedset", ALL));
    SortedSetRanges.declare(new Declarations("sortedset", ALL));
    SortedSetAlgebra.declare(new Declarations("sortedset", ALL));
    StreamCommands.declare(new Declarations("stream", ALL));
    StreamQueries.declare(new Declarations("stream", ALL));
    StreamInfo.declare(new Declarations("stream", ALL));
    GroupCommands.declare(new Declarations("stream", ALL));
    GroupReads.declare(new Declarations("stream", ALL));
    PendingQueries.declare(new Declarations("stream", ALL));
    Claim.declare(new Declarations("stream", ALL));
    BitCommands.declare(new Declarations("bitmap", ALL));
    BitFields.declare(new Declarations("bitmap", ALL));
    new Declarations("pubsub", ALL)
        .add(
            "publish", 3, "write pubsub fast", KeySpec.NONE, "Sends a message", Execution::publish);
  }

  private CollectionCommands() {}

  public static List<Command> all() {
    return List.copyOf(ALL.values());
  }

  /** Null if no command has the name, which is in lower case. */
  public static Command named(String name) {
    return ALL.get(name);
  }
}
