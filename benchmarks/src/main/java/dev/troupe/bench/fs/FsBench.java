package dev.troupe.bench.fs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.result.Transport;
import dev.troupe.bench.result.Transport.Carrier;
import dev.troupe.bench.work.Stints;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Three nodes run throughout, and the four systems take turns. */
public final class FsBench {
  private static final String TROUPE = "troupe";
  private static final String LOCAL = "local";
  private static final String SFTP = "-sftp";
  private static final String LANES =
      new Transport(Carrier.LANE, false).laneSetting() + "troupe.net.between-members = lane\n";

  private final FsPlan plan;
  private final Set<FsLoad> loads;
  private final Carrier carrier;
  private final Consumer<String> progress;
  private final Stints stints = new Stints(TROUPE, LOCAL).and(TROUPE + SFTP, LOCAL + SFTP);

  public FsBench(FsPlan plan, Set<FsLoad> loads, Carrier carrier, Consumer<String> progress) {
    this.carrier = carrier;
    this.loads = EnumSet.copyOf(loads);
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * Measures all, once. The folder is kept only after a failure.
   *
   * @throws IllegalStateException if an answer is wrong
   */
  public Stints run(Path launcher, Path folder) throws IOException, InterruptedException {
    Folders.empty(folder);
    Andrew andrew = new Andrew(folder.resolve("andrew"));
    TroupeNodes nodes = new TroupeNodes(launcher, folder.resolve(TROUPE), settings(carrier));
    AtExit end = AtExit.of(nodes::close);
    try (end) {
      nodes.start();
      connectAndMeasure(nodes, Files.createDirectory(folder.resolve(LOCAL)), andrew);
    }
    Folders.delete(folder);
    return stints;
  }

  private void connectAndMeasure(TroupeNodes nodes, Path local, Andrew andrew)
      throws IOException, InterruptedException {
    JsonNode status = nodes.status();
    try (FileSystem one = mount(port(status, 0, "data"));
        FileSystem other = mount(port(status, 1, "data"));
        Sftp sftp = new Sftp(local)) {
      measure(
          andrew,
          List.of(
              new Target(TROUPE, one.getPath("/"), other.getPath("/"), plan, nodes.processes()),
              new Target(LOCAL, local, local, plan, List.of()),
              new Target(
                  TROUPE + SFTP,
                  sftp.connect(port(status, 0, "sftp")),
                  sftp.connect(port(status, 1, "sftp")),
                  plan.tenth(),
                  nodes.processes()),
              new Target(
                  LOCAL + SFTP,
                  sftp.connect(sftp.port()),
                  sftp.connect(sftp.port()),
                  plan.tenth(),
                  List.of())));
    }
  }

  private void measure(Andrew andrew, List<Target> targets)
      throws IOException, InterruptedException {
    for (int run = 1 - plan.warmUps(); run <= plan.runs(); run++) {
      for (Target target : targets) {
        Turn turn = Turn.of(run, target, stints, progress);
        for (FsLoad load : loads) {
          switch (load) {
            case LARGE -> new LargeFiles(turn).run();
            case SMALL -> new SmallFiles(turn).run();
            case SHARED -> new SharedDirectory(turn).run();
            case ANDREW -> andrew.run(turn);
          }
        }
      }
    }
  }

  static String settings(Carrier carrier) {
    return carrier == Carrier.LANE ? LANES : "";
  }

  private static int port(JsonNode status, int node, String name) {
    return status.requiredAt("/nodes/" + node + "/ports/" + name).asInt();
  }

  private static FileSystem mount(int port) throws IOException {
    return FileSystems.newFileSystem(URI.create("frangipani://127.0.0.1:" + port), Map.of());
  }
}
