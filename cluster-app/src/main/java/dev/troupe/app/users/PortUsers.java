package dev.troupe.app.users;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the ports the list, with an administrator for the commands of the node's own account. */
final class PortUsers {
  private static final Logger LOG = LoggerFactory.getLogger(PortUsers.class);
  private static final String NODE_USER = "_node";

  private final Users ports;
  private final Path data;

  /** Exists while the node demands a login. */
  private final Path file;

  private Optional<User> own = Optional.empty();

  /** Holds the ports' clients until the first list comes. */
  PortUsers(Users ports, Path data) {
    this.ports = ports;
    this.data = data;
    this.file = CommandUser.fileOfNode(data);
    if (ports.areAlwaysRequired() || Files.exists(file)) {
      own = Optional.of(renew());
    }
    publish(Optional.empty());
  }

  /** True even if the journal is lost. */
  boolean hasHadUsers() {
    return own.isPresent() && !ports.areAlwaysRequired();
  }

  void publish(Optional<UserList> list) {
    if (list.isEmpty()) {
      ports.update(List.of(), false);
      return;
    }
    if (!list.get().open() && own.isEmpty()) {
      own = Optional.of(renew());
    } else if (list.get().open() && hasHadUsers()) {
      own = Optional.empty();
      delete();
    }
    ports.update(Stream.concat(list.get().users().stream(), own.stream()).toList());
  }

  /**
   * A new secret at each start is of no use to an account that listens at a stopped node's port. On
   * a full disk the last one stays, so that the operator can still get in.
   */
  private User renew() {
    Credential credential = Credential.draw(NODE_USER);
    try {
      // Disk.replace keeps the permissions of its draft.
      Path draft = Disk.createFolders(data).resolve(file.getFileName() + ".new");
      Files.deleteIfExists(draft);
      Files.createFile(draft, Disk.mode("rw-------"));
      Disk.replace(file, credential.text() + "\n");
    } catch (IOException e) {
      LOG.warn("cannot write {}: {}", file, e.toString());
      credential = CommandUser.ofNode(data).flatMap(Credential::parse).orElse(credential);
    }
    return User.administrator(NODE_USER, credential.secret());
  }

  private void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", file, e.toString());
    }
  }
}
