package dev.troupe.app.options;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** A command that asks a running cluster, and answers in sentences or in JSON. */
public abstract class ClusterCommand extends BaseCommand {
  @Mixin protected LocalOptions options;

  @Option(
      names = "--json",
      scope = ScopeType.INHERIT,
      description = "Print one JSON object and nothing else.")
  protected boolean json;

  protected final int print(JsonNode object, String text) {
    out().print(json ? object + "\n" : text);
    out().flush();
    return ExitCode.OK;
  }
}
