package dev.troupe.bench.cli;

import dev.troupe.bench.everyday.Checkout;
import java.io.IOException;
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

  final boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** Finds or makes the checkout that {@code --beside} names. */
  final Checkout checkoutBeside(String named, String benchmark) throws InterruptedException {
    try {
      Checkout ours = new Checkout("this one", Launcher.path(spec));
      return ours.other(named, reporting.programs(benchmark));
    } catch (IOException e) {
      throw new ParameterException(
          spec.commandLine(), "--beside needs a commit or a checkout: " + e.getMessage(), e);
    }
  }
}
