package dev.troupe.app.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * What all commands inherit, without the commands themselves: those are {@link TroupeCommand}'s.
 */
@Command(
    name = "troupe",
    description =
        "Runs and operates Troupe: a Redis store, ZooKeeper, GFS, MapReduce, Frangipani, CRAQ, Aurora and VM FT.",
    versionProvider = Version.class,
    scope = CommandLine.ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    usageHelpAutoWidth = true,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands (each has --help):%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:success",
      "1:the command failed (kv get: no such key; sim: a finding)",
      "2:wrong usage or a bad setting",
      "3:degraded: a node is unreachable, a group has no leader that serves, or a service is not ready or has lost data",
      "4:no node answers",
      "5:gfs fsck, gfs balance: replicas are missing or badly placed",
    })
class RootCommand {}
