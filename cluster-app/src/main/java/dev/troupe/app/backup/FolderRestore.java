package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.frangipani.FrangipaniService;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.place.RestoreMark.Source;
import dev.troupe.app.restore.MarkClient;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.gfs.GfsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.commons.io.function.IORunnable;

/** One run of {@code restore} from a folder. It checks everything before it writes anything. */
public final class FolderRestore {
  private final BackupFolder folder;
  private final Selection selection;
  private final BackupListener outcome;
  private final Map<Service, Generation> sources = new TreeMap<>();
  private final Map<Service, Report> checked = new TreeMap<>();
  private final boolean whole;
  private final Optional<SavedUsers> users;
  private final Optional<HostKeyBackup> hostKeys;

  /**
   * Chooses what to restore, and reads it.
   *
   * @param number of a generation; empty for the newest backup of each service
   * @param only empty for all services
   * @throws CommandFailure if it is missing or damaged
   */
  public FolderRestore(
      BackupFolder folder,
      Optional<Integer> number,
      List<Service> only,
      Selection selection,
      BackupListener outcome)
      throws IOException {
    this.folder = folder;
    this.selection = selection;
    this.outcome = outcome;
    Generations generations = folder.generations();
    List<Generation> all =
        number.isPresent() ? List.of(generations.get(number.get())) : generations.all();
    all.forEach(generation -> generation.services().forEach(it -> sources.put(it, generation)));
    List<Generation> history = generations.all();
    users =
        all.stream()
            .filter(it -> number.isPresent() || it.has(Service.USERS))
            .reduce((older, newer) -> newer)
            .flatMap(chosen -> SavedUsers.of(history, chosen));
    if (number.isPresent()) {
      users.ifPresent(it -> sources.put(Service.USERS, it.source()));
    }
    if (sources.isEmpty() || !sources.keySet().containsAll(only)) {
      throw CommandFailure.failed(
          number.map(it -> "generation " + it + " of ").orElse("")
              + generations.top()
              + " has only these finished backups: "
              + sources.keySet());
    }
    whole = selection.isAll() && (only.isEmpty() || only.containsAll(sources.keySet()));
    sources.keySet().removeIf(service -> !only.isEmpty() && !only.contains(service));
    if (!selection.isAll()) {
      keepServiceOfPath();
    } else if (only.isEmpty()) {
      all.get(all.size() - 1).manifest().ifPresent(this::nameMissing);
    }
    sources.keySet().forEach(service -> checked.put(service, part(service).check()));
    hostKeys =
        sources.keySet().stream()
            .filter(service -> selection.isAll() && HostKeyBackup.belongsTo(service))
            .findFirst()
            .flatMap(service -> HostKeyBackup.newest(history, sources.get(service)));
  }

  private void nameMissing(Manifest newest) {
    for (Service service : Service.ALL) {
      String why = newest.failed().get(service.toString());
      if (why != null && !sources.containsKey(service)) {
        outcome.failed(service.toString(), "its backup had failed: " + why);
      }
    }
  }

  private void keepServiceOfPath() throws IOException {
    for (Service service : List.copyOf(sources.keySet())) {
      if (!part(service).hasSelected()) {
        sources.remove(service);
      }
    }
    if (sources.isEmpty()) {
      throw CommandFailure.failed(
          "the backup has no " + selection.path() + "; --generation names an older one");
    } else if (sources.size() > 1) {
      throw CommandFailure.usage(
          selection.path() + " is in " + sources.keySet() + "; choose one with --only");
    }
  }

  private ServiceBackup part(Service service) {
    return folder.part(service, sources.get(service).folder(), selection);
  }

  public boolean isOfStoreAlone() {
    return sources.keySet().stream().allMatch(Service::isStore);
  }

  public void reportCheck() {
    hostKeys.ifPresent(HostKeyBackup::check);
    checked.forEach(this::report);
  }

  private void report(Service service, Report report) {
    Generation source = sources.get(service);
    outcome.done(service, source.number(), report);
    if (checked.get(service).lacking() > 0) {
      outcome.failed(
          service.toString(),
          "generation %s lacks %s of its files; `restore --resume --path PATH --generation N` takes them from an older one"
              .formatted(source.number(), checked.get(service).lacking()));
    }
  }

  /**
   * With {@code resume}, data that are there stay. The store comes last, as it begins anew.
   *
   * @param vouched the users to add even if they may have been removed
   * @param arguments of this command, but for the generation
   */
  public void into(
      LiveCluster cluster,
      boolean resume,
      Set<String> vouched,
      List<String> arguments,
      Supplier<StoreClient> store)
      throws IOException {
    List<Service> services = new ArrayList<>();
    for (Service service : sources.keySet()) {
      if (whole && !cluster.offers(service) && checked.get(service).files() == 0) {
        outcome.leftOut(service.toString(), "its backup is empty, and no node has this role");
      } else {
        services.add(service);
      }
    }
    boolean withUsers = services.remove(Service.USERS);
    services.sort(Comparator.comparing(Service::isStore));
    Optional<UserRestore> access = prepareUsers(cluster, new UserPlan.Request(withUsers, vouched));
    KnownCluster known = cluster.known().forRestore();
    // The users alone change in one step.
    RestoreRun run =
        new RestoreRun(
            services.isEmpty()
                ? mark -> Optional.empty()
                : isOfStoreAlone() ? MarkClient.ofStore(store) : MarkClient.of(known));
    Source source = source(services, withUsers, arguments);
    Set<String> closed = run.goesOn(source, resume) ? Set.of() : toClose(services, known, resume);
    // The users come first, so that no data are ever open to all.
    try (UserRestore begun = access.orElse(null)) {
      run.carryOut(
          source,
          closed,
          () -> {
            if (begun != null) {
              begun.begin();
            }
            if (withUsers) {
              report(Service.USERS, checked.get(Service.USERS));
            }
            if (cluster.roles().contains(FrangipaniService.NAME)) {
              hostKeys.ifPresent(keys -> keys.restore(cluster, outcome));
            }
            for (Service service : services) {
              explained(
                  service,
                  () -> {
                    Report report = data(service).restore(known, resume, run);
                    if (!service.isStore()) {
                      report(service, report);
                    }
                  });
            }
            if (whole) {
              folder.addSuccessor(cluster);
            }
          });
      // Its report counts the keys, for which the store must be open.
      services.stream().filter(Service::isStore).forEach(it -> report(it, checked.get(it)));
    }
  }

  /** The users are no part of its id, since a resumed restore takes the newest backup of them. */
  private Source source(List<Service> services, boolean withUsers, List<String> arguments) {
    StringJoiner id =
        new StringJoiner("\n").add(selection.path()).add(selection.to()).add("" + withUsers);
    Set<String> roles = new HashSet<>(withUsers ? Set.of(Service.USERS.role()) : Set.of());
    Set<Integer> numbers = new HashSet<>();
    for (Service service : services) {
      Report part = checked.get(service);
      id.add(service + " " + part.taken() + " " + part.files() + " " + part.bytes());
      roles.add(service.role());
      numbers.add(sources.get(service).number());
    }
    List<String> all = new ArrayList<>(arguments);
    if (numbers.size() == 1) { // the folder may get a newer one meanwhile
      all.add("--generation=" + numbers.iterator().next());
    }
    return new Source(id.toString(), all, roles);
  }

  /** A service stays open while it gets nothing, one path, or what its live data lack. */
  private Set<String> toClose(List<Service> services, KnownCluster cluster, boolean resume)
      throws IOException {
    Set<String> free = new HashSet<>();
    for (Service service : services) {
      try {
        explained(service, () -> data(service).requireFree(cluster));
        if (service.isStore() || checked.get(service).files() > 0) {
          free.add(service.role());
        }
      } catch (CommandFailure inUse) {
        if (!resume || service.isStore() || inUse.exitCode() != ExitCode.FAILED) {
          throw inUse;
        }
      }
    }
    return selection.isAll() ? free : Set.of();
  }

  /** A restore of other services adds no user, but ends the access that was withdrawn. */
  private Optional<UserRestore> prepareUsers(LiveCluster cluster, UserPlan.Request request)
      throws IOException {
    for (String name : request.vouched()) {
      if (!request.adds() || !users.orElseThrow().state().byName().containsKey(name)) {
        throw CommandFailure.usage("--add-users: this restore has no user " + name);
      }
    }
    if (users.isEmpty()) {
      return Optional.empty();
    } else if (request.adds() || cluster.offers(Service.USERS)) {
      return Optional.of(new UserRestore(users.get(), request, cluster, outcome, folder::note));
    } else if (users.get().demandsLogin()) {
      outcome.leftOut(
          "users", "`restore --only users` brings the cluster's up to date with the backup");
    }
    return Optional.empty();
  }

  private ServiceBackup.Data data(Service service) {
    return (ServiceBackup.Data) part(service);
  }

  private static void explained(Service service, IORunnable work) throws IOException {
    try {
      work.run();
    } catch (GfsException | FrangipaniException e) {
      throw CommandFailure.failed(service + ": " + e.getMessage(), e);
    }
  }
}
