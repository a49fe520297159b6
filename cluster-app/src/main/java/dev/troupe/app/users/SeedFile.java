package dev.troupe.app.users;

import dev.troupe.journal.Disk;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * The file with a cluster's first users. It outlives the node's data, so the node notes beside it
 * what has become of those users, and a cluster that starts anew begins with that.
 */
final class SeedFile {
  static final String SETTING = "troupe.users.seed-file";

  /** {@code init} dates its certificates back by so much. */
  private static final Duration BACKDATING = Duration.ofDays(1);

  private static final Instant LONG_AGO = Instant.ofEpochSecond(1);

  /**
   * The content of the file beside it.
   *
   * @param seed the id of the seed's list, since another {@code init} may replace that file
   */
  record Changes(long seed, UserState state) {}

  private final Path file;
  private final UserList original;
  private UserList current;

  private SeedFile(Path file, UserList original) {
    this.file = file;
    this.original = original;
    this.current = original;
  }

  /** Takes the value of the setting, which may be empty. */
  static SeedFile read(String name) throws IOException {
    if (name.isEmpty()) {
      return new SeedFile(Path.of(name), UserList.BLANK);
    }
    Path reading = Path.of(name);
    try {
      SeedFile seed = new SeedFile(reading, UserList.seed(Files.readString(reading)));
      reading = seed.changesFile();
      if (Files.exists(reading)) {
        Changes changes = UserJson.read(Files.readString(reading), Changes.class);
        if (changes.seed() == seed.original.id()) {
          seed.current = seed.listOf(changes.state());
        }
      }
      return seed;
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(
          "cannot read the users in " + reading + ": " + e.getMessage() + "; see " + SETTING, e);
    }
  }

  /** The first list of a new group; blank without a seed file. */
  UserList list() {
    return current;
  }

  private Path changesFile() {
    return Path.of(file + ".changes");
  }

  private UserList listOf(UserState state) {
    return state.equals(original.state())
        ? original
        : new UserList(
            UserList.seedId(UserJson.write(state)), state.users(), false, state.withdrawals());
  }

  /** Notes a list that the cluster has made. It blocks. */
  void follow(UserList list) {
    if (original.isBlank() || !list.hasHadUsers() || list.isSeed()) {
      return;
    }
    Set<String> names = original.state().byName().keySet();
    List<User> users = list.users().stream().filter(it -> names.contains(it.name())).toList();
    Withdrawals known = list.withdrawals();
    if (!known.complete()) {
      known = Withdrawals.between(original.users(), users, original.id()).and(known);
    }
    // A new cluster has made no change that is not on record.
    UserList next = listOf(new UserState(users, known.withComplete(true)));
    if (!next.equals(current)) {
      current = next;
      write(new Changes(original.id(), next.state()));
    }
  }

  private void write(Changes changes) {
    try {
      Path folder = file.toAbsolutePath().getParent();
      Path draft = Files.createTempFile(folder, "users", ".new"); // for its owner alone
      try {
        Files.writeString(
            draft, UserJson.write(changes), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(draft, changesFile(), StandardCopyOption.ATOMIC_MOVE);
        Disk.real().syncFolder(folder);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(SeedFile.class)
          .warn(
              "cannot write {}: {}. If all data are lost, the first secrets in {} hold again until a restore; move that file to a folder that the node may write",
              changesFile(),
              e.toString(),
              file);
    }
  }

  /**
   * When it was made, or a time long ago if nothing tells. A copy may have a later time, but the
   * authority is of the same run of {@code init}.
   */
  Instant made(Optional<Path> authority) {
    try {
      Instant made = Files.getLastModifiedTime(file).toInstant();
      Instant issued = authority.isEmpty() ? made : issued(authority.get());
      return Collections.max(List.of(LONG_AGO, Collections.min(List.of(made, issued))));
    } catch (IOException | CertificateException e) {
      return LONG_AGO;
    }
  }

  private static Instant issued(Path authority) throws IOException, CertificateException {
    try (InputStream in = Files.newInputStream(authority)) {
      var ca = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
      return ca.getNotBefore().toInstant().plus(BACKDATING);
    }
  }
}
