package dev.troupe.app.users;

import dev.troupe.app.migration.UserFiles;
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
 * The file with a cluster's first users. It outlives the node's data, so the node notes in a second
 * file what has become of those users, and a cluster that starts anew begins with that.
 */
final class SeedFile {
  static final String SETTING = "troupe.users.seed-file";
  static final String FOLDER_SETTING = "troupe.users.seed-changes-folder";

  private static final String CHANGES = "users.seed.changes";

  /** {@code init} dates its certificates back by so much. */
  private static final Duration BACKDATING = Duration.ofDays(1);

  private static final Instant LONG_AGO = Instant.ofEpochSecond(1);

  /**
   * The content of the second file.
   *
   * @param seed the id of the seed's list, since another {@code init} may replace that file
   */
  record Changes(long seed, UserState state) {}

  private final Path file;
  private final Path changesFile;
  private final boolean outlivesData;
  private final UserList original;
  private UserList current;

  private SeedFile(Path file, String folder, Path data, UserList original) {
    this.file = file;
    this.outlivesData = !folder.isEmpty();
    this.changesFile = (outlivesData ? Path.of(folder) : data).toAbsolutePath().resolve(CHANGES);
    this.original = original;
    this.current = original;
  }

  /** Takes the values of the two settings, which may be empty, and the node's folder. */
  static SeedFile read(String name, String folder, Path data) throws IOException {
    if (name.isEmpty()) {
      return new SeedFile(Path.of(name), folder, data, UserList.BLANK);
    } else if (!folder.isEmpty()
        && !(Files.isDirectory(Path.of(folder)) && Files.isWritable(Path.of(folder)))) {
      throw new IOException(
          folder + " is no folder that the node may write; see " + FOLDER_SETTING);
    }
    Path reading = Path.of(name);
    try {
      SeedFile seed = new SeedFile(reading, folder, data, UserList.seed(Files.readString(reading)));
      for (Path noted : List.of(seed.changesFile, UserFiles.changesBeside(seed.file))) {
        reading = noted;
        if (Files.exists(noted)) {
          Changes changes = UserJson.read(Files.readString(noted), Changes.class);
          if (changes.seed() == seed.original.id()) {
            seed.current = seed.listOf(changes.state());
            break;
          }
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

  /** The warning for an administrator who ends a secret or a right of this user. */
  Optional<String> warningFor(String user) {
    return outlivesData || !original.state().byName().containsKey(user)
        ? Optional.empty()
        : Optional.of(
            "if the cluster loses all its data, %s is again as in %s until a restore; %s on another disk prevents that"
                .formatted(user, file, FOLDER_SETTING));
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
      Path folder = changesFile.getParent();
      Path draft = Files.createTempFile(folder, "users", ".new"); // for its owner alone
      try {
        Files.writeString(
            draft, UserJson.write(changes), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(draft, changesFile, StandardCopyOption.ATOMIC_MOVE);
        Disk.real().syncFolder(folder);
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(SeedFile.class)
          .warn(
              "cannot write {}: {}. If all data are lost, the first secrets in {} hold again until a restore",
              changesFile,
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
