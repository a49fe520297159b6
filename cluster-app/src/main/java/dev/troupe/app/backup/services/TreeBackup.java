package dev.troupe.app.backup.services;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.backup.Clients;
import dev.troupe.app.backup.GzipFile;
import dev.troupe.app.backup.Report;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.backup.ServiceBackup;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.zk.Draft;
import dev.troupe.app.zk.ZkAdmin;
import dev.troupe.app.zk.ZkNodes;
import dev.troupe.zookeeper.backup.Backup;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** ZooKeeper's part of a generation: the file of {@code zk backup} in gzip, which has the time. */
record TreeBackup(Path file, Selection selection, Clients clients) implements ServiceBackup.Data {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private ZkAdmin admin(KnownCluster cluster) {
    return new ZkAdmin(new ZkNodes(cluster).first(), clients.auth(), LIMIT, clients.screen());
  }

  @Override
  public Report save(KnownCluster cluster) throws IOException {
    GzipFile.write(file, /* compressed= */ true, Instant.now(), admin(cluster)::snapshot);
    return report(check().files(), Files.size(file));
  }

  @Override
  public Report check() {
    try {
      return report(count(selection::takes), 0);
    } catch (IOException e) {
      throw CommandFailure.failed(file + " is damaged: " + e, e);
    }
  }

  @Override
  public boolean hasSelected() throws IOException {
    return count(selection.path()::equals) > 0;
  }

  @Override
  public void requireFree(KnownCluster cluster) throws IOException {
    Set<String> live = livePaths(admin(cluster));
    long taken = count(path -> selection.takes(path) && live.contains(selection.moved(path)));
    if (taken > 0) {
      throw CommandFailure.failed(
          "zookeeper has "
              + taken
              + " of these znodes already; nothing was written. Delete them with `troupe zk rm -r`, or add --resume to keep them");
    }
  }

  @Override
  public Report restore(KnownCluster cluster, boolean resume, RestoreRun run) throws IOException {
    ZkAdmin admin = admin(cluster);
    Set<String> live = livePaths(admin);
    try (Draft draft = Draft.temporary()) {
      try (InputStream in = open();
          OutputStream out = draft.write()) {
        Backup.copy(
            in,
            out,
            path ->
                selection.takes(path)
                    ? Optional.of(selection.moved(path))
                        .filter(to -> !(resume && live.contains(to)))
                    : Optional.of(path)
                        .filter(it -> selection.leadsToTarget(it) && !live.contains(it)),
            selection.equals(Selection.ALL));
      }
      return report(admin.restore(draft.file()), Files.size(file));
    }
  }

  private static Set<String> livePaths(ZkAdmin admin) throws IOException {
    Set<String> paths = new HashSet<>();
    try (Draft draft = Draft.temporary()) {
      try (OutputStream out = draft.write()) {
        admin.snapshot(out);
      }
      try (InputStream in = new BufferedInputStream(Files.newInputStream(draft.file()))) {
        Backup.copy(
            in,
            OutputStream.nullOutputStream(),
            path -> {
              paths.add(path);
              return Optional.empty();
            });
      }
    }
    return paths;
  }

  private long count(Predicate<String> wanted) throws IOException {
    try (InputStream in = open()) {
      return Backup.copy(
          in, OutputStream.nullOutputStream(), path -> Optional.of(path).filter(wanted));
    }
  }

  private InputStream open() throws IOException {
    return new BufferedInputStream(GzipFile.open(file));
  }

  private Report report(long znodes, long copied) throws IOException {
    return new Report(GzipFile.time(file), znodes, Files.size(file), copied);
  }
}
