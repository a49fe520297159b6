package dev.troupe.bench.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A benchmark's command that writes its figures through {@link Reporting}. */
abstract class ReportingCommand implements Callable<Integer> {
  @Spec CommandSpec spec;
  @Mixin Reporting reporting;

  /** A mistake on the command line. */
  final ParameterException mistake(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
