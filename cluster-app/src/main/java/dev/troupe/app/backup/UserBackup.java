package dev.troupe.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.json.Json;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.users.UserState;
import dev.troupe.app.users.UsersClient;
import dev.troupe.app.users.Withdrawals;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * The users with their hashes: JSON in gzip, whose header has the time. A second file has the
 * {@link Withdrawals}. Restoring them needs other generations too, so {@link UserRestore} does it.
 */
@ServiceSpec.Backup(
    file = "users.json.gz",
    things = "users",
    by = "dev.troupe.app.backup.UserBackup")
record UserBackup(Path file, Selection selection, Clients clients) implements ServiceBackup {
  private Path withdrawalsFile() {
    return file.resolveSibling("withdrawals.json.gz");
  }

  @Override
  public Report save(KnownCluster cluster) throws IOException {
    write(new UsersClient(cluster).live().state(), Instant.now());
    Report report = check();
    return new Report(report.taken(), report.files(), report.bytes(), report.bytes());
  }

  void write(UserState state, Instant taken) throws IOException {
    byte[] withdrawals = Json.MAPPER.writeValueAsBytes(state.withdrawals());
    byte[] users = Json.MAPPER.writeValueAsBytes(state.users());
    GzipFile.write(withdrawalsFile(), /* compressed= */ true, out -> out.write(withdrawals));
    GzipFile.write(file, /* compressed= */ true, taken, out -> out.write(users));
  }

  @Override
  public Report check() {
    try {
      return new Report(GzipFile.time(file), state().users().size(), read(file).length(), 0);
    } catch (IOException | IllegalArgumentException e) {
      throw CommandFailure.failed(file + " is damaged, or the withdrawals beside it: " + e, e);
    }
  }

  UserState state() throws IOException {
    return Files.exists(withdrawalsFile())
        ? UserState.parse(read(file), read(withdrawalsFile()))
        : new UserState(UsersClient.parse(read(file)), Withdrawals.UNKNOWN);
  }

  private static String read(Path file) throws IOException {
    try (InputStream in = GzipFile.open(file)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
