package dev.troupe.app.users;

import dev.troupe.app.ops.CommandUser;
import dev.troupe.app.ops.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.LoggerFactory;

/**
 * The users' files in a node's folder. They are not in the journal, because the node needs them
 * before it opens a port.
 */
record UserFiles(Path data) {
  /** The administrator that each node has for the commands of its own account. */
  static final String NODE_USER = "_node";

  private Path list() {
    return data.resolve("users.json");
  }

  /** Exists while the node may have missed the cluster's first user. */
  private Path unknown() {
    return data.resolve("users.unknown");
  }

  /** Exists while the node demands a login. */
  private Path credential() {
    return CommandUser.fileOfNode(data);
  }

  UserList read() throws IOException {
    return Files.exists(list())
        ? read(list(), "; if you delete it, the node takes the other nodes' users")
        : hasHadUsers() ? UserList.lost() : UserList.EMPTY;
  }

  static UserList read(Path file, String remedy) throws IOException {
    try {
      return UserList.read(Files.readString(file), UserList.class);
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException("cannot read the users in " + file + ": " + e.getMessage() + remedy, e);
    }
  }

  boolean hasHadUsers() {
    return Files.exists(credential());
  }

  /** Also if the list has been deleted. */
  boolean isUnknown() {
    return Files.exists(unknown()) || (hasHadUsers() && !Files.exists(list()));
  }

  void write(UserList users, boolean known) throws IOException {
    if (!known) {
      Disk.replace(unknown(), "");
    }
    if (!users.entries().isEmpty() || hasHadUsers()) {
      replacePrivately(list(), UserList.write(users));
    }
    if (known) {
      Files.deleteIfExists(unknown());
    }
  }

  /**
   * A new secret at each start is of no use to an account that listens at a stopped node's port. On
   * a full disk the last one stays, so that the operator can still get in.
   */
  Credential renewCredential() {
    Credential drawn = Credential.draw(NODE_USER);
    try {
      replacePrivately(credential(), drawn.text());
      return drawn;
    } catch (IOException e) {
      LoggerFactory.getLogger(UserFiles.class)
          .warn("cannot write {}: {}", credential(), e.toString());
      return CommandUser.ofNode(data).flatMap(Credential::parse).orElse(drawn);
    }
  }

  void deleteCredential() {
    try {
      Files.deleteIfExists(credential());
    } catch (IOException e) {
      LoggerFactory.getLogger(UserFiles.class)
          .warn("cannot delete {}: {}", credential(), e.toString());
    }
  }

  /** {@link Disk#replace} keeps the permissions of its draft. */
  private void replacePrivately(Path file, String line) throws IOException {
    Path draft = Disk.createFolders(data).resolve(file.getFileName() + ".new");
    Files.deleteIfExists(draft);
    Files.createFile(
        draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Disk.replace(file, line + "\n");
  }
}
