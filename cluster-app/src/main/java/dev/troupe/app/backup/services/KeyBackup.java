package dev.troupe.app.backup.services;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.backup.Backup;
import dev.troupe.app.backup.Clients;
import dev.troupe.app.backup.Failures;
import dev.troupe.app.backup.Report;
import dev.troupe.app.backup.Restore;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.backup.ServiceBackup;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.raft.kv.BackupFile.Header;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** The store's part of a generation: the file of {@link Backup} and {@link Restore}. */
record KeyBackup(Path file, Selection selection, Clients clients) implements ServiceBackup.Data {

  @Override
  public Report save(KnownCluster cluster) throws IOException {
    try (StoreClient store = clients.store().get()) {
      return report(new Backup(store::read, clients.screen()).to(file));
    }
  }

  @Override
  public Report check() {
    try (FileChannel channel = FileChannel.open(file)) {
      return report(new Restore(channel, clients.screen()).header());
    } catch (IOException e) {
      throw CommandFailure.failed(file + ": " + Failures.text(e) + "; nothing was written", e);
    }
  }

  @Override
  public void requireFree(KnownCluster cluster) throws IOException {
    try (FileChannel channel = FileChannel.open(file);
        StoreClient store = clients.store().get()) {
      new Restore(channel, clients.screen()).requireFit(store);
    }
  }

  @Override
  public Report restore(KnownCluster cluster, boolean resume, RestoreRun run) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      Restore keys = new Restore(channel, clients.screen());
      keys.into(clients.store(), run);
      return report(keys.header());
    }
  }

  private Report report(Header header) throws IOException {
    return new Report(
        Instant.ofEpochMilli(header.timeMillis()), header.keys(), Files.size(file), 0);
  }
}
