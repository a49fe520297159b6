package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.status.KnownCluster;
import java.io.Closeable;
import java.io.IOException;

/**
 * A file system's part of a generation: a list of files, whose pieces all generations share.
 *
 * @param snapshot the name of the snapshot from which it is copied
 */
record FileBackup(
    Service service,
    SelectedFiles files,
    Pieces pieces,
    FileCheck checker,
    String snapshot,
    Screen screen)
    implements ServiceBackup.Data {

  private FileService connect(KnownCluster cluster) {
    return service.create(FileService.class, cluster, screen);
  }

  @Override
  public Report save(KnownCluster cluster) throws IOException {
    FileService live = connect(cluster);
    Closeable taken = () -> live.deleteSnapshot(snapshot);
    try (live;
        taken) {
      return new FileSave(files.list(), pieces, screen).from(live, snapshot);
    }
  }

  @Override
  public Report check() {
    return checker.of(files);
  }

  @Override
  public Report summary() throws IOException {
    FileCount count = new FileCount(screen);
    return count.report(
        files.read(batch -> batch.forEach(count::add)), files.list().lacking().size());
  }

  @Override
  public boolean hasSelected() throws IOException {
    return !files.list().find(entry -> entry.path().equals(files.selection().path())).isEmpty();
  }

  @Override
  public void requireFree(KnownCluster cluster) throws IOException {
    try (FileService live = connect(cluster)) {
      files.read(
          batch -> {
            for (Entry entry : batch) {
              if (files.selection().isTop(entry.path()) && live.exists(entry.path())) {
                throw CommandFailure.failed(
                    "%s has %s already; nothing was written. Move it away, or add --resume to keep the files that are there"
                        .formatted(service, entry.path()));
              }
            }
          });
    }
  }

  @Override
  public Report restore(KnownCluster cluster, boolean resume, RestoreRun run) throws IOException {
    try (FileService live = connect(cluster)) {
      return new FileRestore(files, pieces, live, resume, screen).run();
    }
  }
}
