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
  private final UserList original;
  private UserList current;

  /** The list that a start without any data would find. */
  private UserList noted;

  private volatile Optional<String> trouble = Optional.empty();

  private SeedFile(Path file, Path changesFile, UserList original) {
    this.file = file;
    this.changesFile = changesFile;
    this.original = original;
    this.current = original;
    this.noted = original;
  }

  /** Takes the values of the two settings, which may be empty, and the node's folder. */
  static SeedFile read(String name, String folder, Path data) throws IOException {
    Path file = Path.of(name).toAbsolutePath();
    Path beside = Path.of(file + ".changes");
    Path changes = folder.isEmpty() ? beside : Path.of(folder, CHANGES).toAbsolutePath();
    if (name.isEmpty()) {
      return new SeedFile(file, changes, UserList.BLANK);
    }
    Path reading = file;
    SeedFile seed;
    try {
      seed = new SeedFile(file, changes, UserList.seed(Files.readString(file)));
      for (Path note : List.of(changes, UserFiles.seedChangesIn(data), beside)) {
        reading = note;
        seed.take(note);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(
          "cannot read the users in " + reading + ": " + e.getMessage() + "; see " + SETTING, e);
    }
    if (!Files.isDirectory(changes.getParent()) || !Files.isWritable(changes.getParent())) {
      throw new IOException(
          "the node cannot write to %s, so a replaced secret of %s would be valid again after a loss of all data; name a folder that outlives the data as %s"
              .formatted(changes.getParent(), file, FOLDER_SETTING));
    }
    seed.note();
    return seed;
  }

  /** Of several notes, the one that knows most withdrawals holds. */
  private void take(Path note) throws IOException {
    if (Files.exists(note)) {
      Changes changes = UserJson.read(Files.readString(note), Changes.class);
      if (changes.seed() == original.id()) {
        UserList list = listOf(changes.state());
        current = current.equals(original) ? list : UserRules.seeded(current, list);
        noted = note.equals(changesFile) ? list : noted;
      }
    }
  }

  /** The first list of a new group; blank without a seed file. */
  UserList list() {
    return current;
  }

  /** The warning for an administrator while this node cannot note a change. */
  Optional<String> warning() {
    return trouble;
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
    current = listOf(new UserState(users, known.withComplete(true)));
    note();
  }

  /** After a failure, the next list or the next start tries again. */
  private void note() {
    if (current.equals(noted)) {
      return;
    }
    Changes changes = new Changes(original.id(), current.state());
    try {
      Path folder = changesFile.getParent();
      Path draft = Files.createTempFile(folder, "users", ".new"); // for its owner alone
      try {
        Files.writeString(
            draft, UserJson.write(changes), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(draft, changesFile, StandardCopyOption.ATOMIC_MOVE);
        Disk.real().syncFolder(folder);
        noted = current;
        trouble = Optional.empty();
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (IOException e) {
      trouble =
          Optional.of(
              "cannot write %s: %s; mend that and restart the node, or the first secrets in %s hold again after a loss of all data"
                  .formatted(changesFile, e, file));
      LoggerFactory.getLogger(SeedFile.class).warn("{}", trouble.get());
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
