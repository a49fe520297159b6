package dev.troupe.app.users;

import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** This node's copy of the list: keeps it on disk, and shows it to the ports. */
final class LocalUsers {
  private final UserFiles files;
  private final Users ports;
  private final boolean waitsIfUnknown;
  private UserList list;
  private boolean known;
  private User own;
  private Optional<String> unsaved = Optional.empty();

  LocalUsers(UserFiles files, Users ports, UserList list, boolean known, boolean waitsIfUnknown) {
    this.files = files;
    this.ports = ports;
    this.list = list;
    this.known = known;
    this.waitsIfUnknown = waitsIfUnknown;
    saveAndPublish();
  }

  UserList list() {
    return list;
  }

  boolean isKnown() {
    return known;
  }

  /** Why the disk lacks the latest change, which holds all the same. */
  Optional<String> unsaved() {
    return unsaved;
  }

  /** Also repeats a write that has failed. */
  void merge(UserList other, boolean otherIsKnown) {
    UserList merged = list.merge(other);
    if (!merged.equals(list) || (otherIsKnown && !known) || unsaved.isPresent()) {
      list = merged;
      known |= otherIsKnown;
      saveAndPublish();
    }
  }

  /** If the node dies before it gets the first user, it asks the others at its next start. */
  void expectFirstUser() {
    save(false);
  }

  private void saveAndPublish() {
    save(known);
    List<User> all = new ArrayList<>(list.users());
    if (list.demandsLogin() || ports.areAlwaysRequired()) {
      if (own == null) {
        own = User.administrator(UserFiles.NODE_USER, files.renewCredential().secret());
        if (list.entries().isEmpty()) {
          save(known); // a credential without a list's file would mean that the list is lost
        }
      }
      all.add(own);
    } else if (known) {
      own = null;
      files.deleteCredential();
    }
    ports.update(all, known || !waitsIfUnknown);
  }

  private void save(boolean asKnown) {
    try {
      files.write(list, asKnown);
      unsaved = Optional.empty();
    } catch (IOException e) {
      if (unsaved.isEmpty()) {
        LoggerFactory.getLogger(LocalUsers.class).warn("cannot store the users: {}", e.toString());
      }
      unsaved = Optional.of(e.toString());
    }
  }
}
