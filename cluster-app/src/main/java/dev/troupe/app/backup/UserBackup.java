package dev.troupe.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.backup.BackupFolder.Report;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.ServiceSpec;
import dev.troupe.app.users.UserChange;
import dev.troupe.app.users.UsersClient;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The users with their hashes: JSON in gzip, whose header has the time. */
@ServiceSpec.Backup(
    file = "users.json.gz",
    things = "users",
    by = "dev.troupe.app.backup.UserBackup")
record UserBackup(Path file, Selection selection, Clients clients) implements ServiceBackup {
  @Override
  public Report save(KnownCluster cluster) throws IOException {
    byte[] json = new UsersClient(cluster).export().getBytes(UTF_8);
    GzipFile.write(file, /* compressed= */ true, Instant.now(), out -> out.write(json));
    return copied(check());
  }

  @Override
  public Report check() {
    try {
      String json = read();
      return new Report(GzipFile.time(file), UsersClient.parse(json).size(), json.length(), 0);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.FAILED, file + " is damaged: " + e, e);
    }
  }

  /** A new cluster has its first administrator, so present users are no obstacle. */
  @Override
  public void requireFree(KnownCluster cluster) throws IOException {
    var unused = new UsersClient(cluster).export(); // fails for anybody but an administrator
  }

  @Override
  public Report restore(KnownCluster cluster, boolean resume) throws IOException {
    List<User> users = UsersClient.parse(read());
    List<String> added =
        new UsersClient(cluster)
            .change(new UserChange(UserChange.Kind.RESTORE, users), clients.screen()::line);
    users.stream()
        .map(User::name)
        .filter(name -> !added.contains(name))
        .forEach(name -> clients.screen().line("the user " + name + " exists, and stays as it is"));
    return copied(check());
  }

  private String read() throws IOException {
    try (InputStream in = GzipFile.open(file)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static Report copied(Report report) {
    return new Report(report.taken(), report.files(), report.bytes(), report.bytes());
  }
}
