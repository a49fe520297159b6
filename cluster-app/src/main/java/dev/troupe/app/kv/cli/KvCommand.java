package dev.troupe.app.kv.cli;

import dev.troupe.app.options.CommandGroup;
import dev.troupe.app.options.StoreOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The store's commands. */
@Command(
    name = "kv",
    description = {
      "Reads and writes keys in the replicated store.",
      "Each write runs exactly once."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Options may stand before or after COMMAND.",
      "Put a key or value that begins with '-' after '--': kv put key -- -x"
    },
    subcommands = {
      KvCommands.Get.class,
      KvCommands.Put.class,
      KvCommands.Del.class,
      KvCommands.Append.class,
      KvCommands.Incr.class,
      KvCommands.Cas.class,
      KvCommands.Keys.class,
      KvCommands.Ttl.class,
    })
public final class KvCommand extends CommandGroup {

  @Mixin private final StoreOptions options;

  KvCommand() {
    this(new StoreOptions());
  }

  public KvCommand(StoreOptions options) {
    this.options = options;
  }

  StoreOptions options() {
    return options;
  }
}
