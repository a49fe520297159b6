package dev.troupe.company.guides;

import dev.troupe.app.options.ClusterOptions;
import dev.troupe.company.ProjectFiles;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guide "A team's nightly tables". As {@code init} refuses loopback, the machines are
 * network namespaces, in a network from which nothing outside can be reached.
 */
@Tag("slow")
@Tag("mapreduce")
@Tag("backup")
@Tag("users")
@Tag("root")
@Tag("client")
@Tag("processes")
class NightlyTablesGuideTest {
  private static final String OWN_NETWORK =
      "setpriv --pdeathsig KILL unshare --net --mount --pid --fork --kill-child --mount-proc";

  /** The shell stands for the reader's computer. */
  private static final String MACHINES =
      """
      . "$MACHINES_SH"
      for n in 1 2 3; do machine "m$n" "$n"; done
      ip address add 10.0.0.9/24 dev switch
      ip link set lo up
      scp() { local host=${3%:} && cp "$1" "$2" "$run/m${host#10.0.0.}"; }
      ssh() { (cd "$run" && on "m${2#10.0.0.}" sh -c "$3"); }
      cd
      """;

  private static final Pattern VARYING =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|[\\d,]+ bytes|\\S*/\\.config");

  @Test
  void aCorrectedNightComesBackFromTheBackup(@TempDir Path folder)
      throws IOException, URISyntaxException {
    Terminal.needs(
        Terminal.succeeds(
            "PATH=$PATH:/usr/sbin:/sbin; command -v bwrap && "
                + OWN_NETWORK
                + " ip link add switch type bridge"),
        "root on Linux, and ip and bwrap of scripts/install-test-tools");
    Terminal terminal = new Terminal(folder);
    terminal.keepCommandsWarm();
    terminal.export("TROUPE", terminal.installTroupe(ClusterOptions.DEFAULT_BASE_PORT));
    terminal.export("MACHINES", Files.createDirectory(folder.resolve("machines")));
    terminal.export("MACHINES_SH", ProjectFiles.ROOT.resolve("scripts/trials/machines.sh"));
    terminal.prepare(List.of(OWN_NETWORK.split(" ", -1)), MACHINES);

    terminal.paste(GuidePage.read("nightly-tables.md"), VARYING);
  }
}
