package dev.troupe.app.backup.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.aurora.SqlClient;
import dev.troupe.app.backup.Clients;
import dev.troupe.app.backup.GzipFile;
import dev.troupe.app.backup.Report;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.backup.ServiceBackup;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.status.KnownCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;

/** One snapshot of Aurora's database: a SQLite file in gzip, whose header has the time. */
record DatabaseBackup(Path file, Selection selection, Clients clients)
    implements ServiceBackup.Data {
  private static final byte[] MAGIC = SqlClient.MAGIC.getBytes(UTF_8);

  @Override
  public Report save(KnownCluster cluster) throws IOException {
    SqlClient client = new SqlClient(cluster, clients.screen());
    GzipFile.write(file, /* compressed= */ true, Instant.now(), client::save);
    return copied(check());
  }

  @Override
  public Report check() {
    try (InputStream in = GzipFile.open(file)) {
      byte[] header = in.readNBytes(MAGIC.length + Short.BYTES);
      long bytes = header.length + in.transferTo(OutputStream.nullOutputStream());
      return new Report(GzipFile.time(file), bytes == 0 ? 0 : bytes / pageSize(header), bytes, 0);
    } catch (IOException e) {
      throw CommandFailure.failed(file + " is damaged: " + e, e);
    }
  }

  private static int pageSize(byte[] header) throws IOException {
    if (Arrays.mismatch(header, MAGIC) != MAGIC.length || header.length < MAGIC.length + 2) {
      throw new IOException("no SQLite database");
    }
    int size = ByteBuffer.wrap(header).getChar(MAGIC.length);
    return size <= 1 ? 1 << 16 : size;
  }

  @Override
  public void requireFree(KnownCluster cluster) throws IOException {
    if (hasTables(new SqlClient(cluster, clients.screen()))) {
      throw CommandFailure.failed(
          "aurora has tables; nothing was written. Restore into an empty database, or add --resume to keep these tables and restore the other services");
    }
  }

  /** An import is whole or absent, so a database with tables leaves nothing to resume. */
  @Override
  public Report restore(KnownCluster cluster, boolean resume, RestoreRun run) throws IOException {
    Report report = check();
    SqlClient client = new SqlClient(cluster, clients.screen());
    if (resume && hasTables(client)) {
      clients.screen().line("aurora has tables, and stays as it is");
      return report;
    } else if (report.bytes() > 0) {
      try (InputStream in = GzipFile.open(file)) {
        client.load(in, report.bytes(), 0, /* replace= */ false, () -> {});
      }
    }
    return copied(report);
  }

  private static boolean hasTables(SqlClient client) throws IOException {
    return !client.tables().path("rows").isEmpty();
  }

  private static Report copied(Report report) {
    return new Report(report.taken(), report.files(), report.bytes(), report.bytes());
  }
}
