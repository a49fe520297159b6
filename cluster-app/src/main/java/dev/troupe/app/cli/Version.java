package dev.troupe.app.cli;

import dev.troupe.app.status.BuildInfo;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;

/** Answers {@code --version} with the version, and with the build. */
final class Version implements IVersionProvider {

  /**
   * Executes a command line, and adds the build if it asks for the version. That goes to standard
   * error, because scripts take all of standard output for {@code troupe VERSION}.
   */
  static int executeAndAddBuild(CommandLine.ParseResult parsed) {
    int status = new CommandLine.RunLast().execute(parsed);
    if (parsed.asCommandLineList().stream().anyMatch(CommandLine::isVersionHelpRequested)) {
      parsed.commandSpec().commandLine().getErr().println(BuildInfo.current().text());
    }
    return status;
  }

  @Override
  public String[] getVersion() {
    return new String[] {"troupe " + BuildInfo.current().versionText()};
  }
}
