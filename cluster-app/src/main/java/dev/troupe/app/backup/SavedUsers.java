package dev.troupe.app.backup;

import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.users.RestoreRules;
import dev.troupe.app.users.RestoreRules.Step;
import dev.troupe.app.users.RestoreRules.Verdict;
import dev.troupe.app.users.UserState;
import dev.troupe.app.users.Withdrawals;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The users that a folder has for one of its generations: the last ones of that generation's
 * cluster, less what any other generation knows to have been withdrawn.
 *
 * @param source the generation that has them
 * @param removed the names that the chosen generation still had
 * @param doubts by name, why a user may have been removed
 * @param demandsLogin the last backup had users
 */
record SavedUsers(
    Generation source,
    Instant taken,
    UserState state,
    Set<String> removed,
    Map<String, String> doubts,
    boolean demandsLogin) {

  /** One generation's users. */
  private record Copy(Generation generation, Instant taken, UserState state) {
    /** Where the record has gaps, the difference of two backups shows what was withdrawn. */
    Copy after(Copy earlier) {
      if (state.withdrawals().complete()) {
        return this;
      }
      Withdrawals seen =
          Withdrawals.between(earlier.state.users(), state.users(), taken.toEpochMilli());
      return new Copy(generation, taken, state.knowing(earlier.state.withdrawals().and(seen)));
    }
  }

  /** Empty if that cluster's users were never saved. */
  static Optional<SavedUsers> of(List<Generation> all, Generation chosen) {
    List<Copy> latest = new ArrayList<>(); // of each cluster
    Set<String> names = new TreeSet<>();
    Optional<Generation> unreadable = Optional.empty();
    for (Generation generation : all.stream().filter(it -> it.has(Service.USERS)).toList()) {
      Optional<Copy> copy = read(generation);
      if (copy.isEmpty()) {
        unreadable = Optional.of(generation);
        continue;
      }
      if (generation.number() == chosen.number()) {
        names.addAll(copy.get().state().byName().keySet());
      }
      int last = latest.size() - 1;
      if (last >= 0 && latest.get(last).generation().isOfClusterOf(generation)) {
        latest.set(last, copy.get().after(latest.get(last)));
      } else {
        latest.add(copy.get());
      }
    }
    Optional<Generation> damaged = unreadable;
    return latest.stream()
        .filter(it -> it.generation().isOfClusterOf(chosen))
        .reduce((older, newer) -> newer)
        .map(own -> combine(own, latest, names, damaged));
  }

  private static Optional<Copy> read(Generation generation) {
    UserBackup part = new UserBackup(Service.USERS.in(generation.folder()), Selection.ALL, null);
    try {
      return Optional.of(new Copy(generation, GzipFile.time(part.file()), part.state()));
    } catch (IOException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static SavedUsers combine(
      Copy own, List<Copy> latest, Set<String> names, Optional<Generation> unreadable) {
    UserState state = own.state();
    Map<String, String> doubts = new TreeMap<>();
    names.addAll(state.byName().keySet());
    for (Copy other : latest) {
      if (other.generation().number() > own.generation().number()) {
        state = updatedBy(other, state, doubts);
      }
      state = state.knowing(other.state().withdrawals());
    }
    if (unreadable.filter(it -> it.number() > own.generation().number()).isPresent()) {
      String why = "the users of generation " + unreadable.get().number() + " cannot be read";
      state.users().forEach(user -> doubts.put(user.name(), why));
    }
    names.removeAll(state.byName().keySet());
    boolean demandsLogin = !own.state().users().isEmpty();
    return new SavedUsers(own.generation(), own.taken(), state, names, doubts, demandsLogin);
  }

  /** A later cluster may have been restored from the folder, and have changed these users since. */
  private static UserState updatedBy(Copy later, UserState state, Map<String, String> doubts) {
    List<User> users = new ArrayList<>();
    for (Step step : RestoreRules.decide(later.state(), state)) {
      if (step.saved().isEmpty()) {
        continue;
      }
      User saved = step.saved().get();
      if (step.verdict() == Verdict.IN_DOUBT) {
        doubts.put(saved.name(), "generation " + later.generation().number() + " lacks this user");
      }
      boolean isNamesake =
          step.live()
              .filter(it -> !RestoreRules.areOne(it, saved, state.withdrawals()))
              .filter(it -> !RestoreRules.areOne(saved, it, later.state().withdrawals()))
              .isPresent();
      (isNamesake ? Optional.of(saved) : step.next()).ifPresent(users::add);
    }
    return new UserState(users, state.withdrawals());
  }
}
