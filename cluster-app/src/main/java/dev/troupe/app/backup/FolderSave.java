package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.Manifest.Part;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.migration.FlatBackup;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One run of {@code backup} into a folder: adds a generation, and then deletes the old ones. */
public final class FolderSave {
  public static final int USUAL_KEEP = 7;

  private final BackupFolder folder;
  private final Generations generations;
  private final LiveCluster cluster;
  private final BackupListener outcome;
  private final Map<Service, Report> saved = new TreeMap<>();
  private final Map<String, String> failed = new TreeMap<>();

  public FolderSave(BackupFolder folder, LiveCluster cluster, BackupListener outcome) {
    this.folder = folder;
    this.generations = folder.generations();
    this.cluster = cluster;
    this.outcome = outcome;
  }

  /**
   * Saves each service that can be saved.
   *
   * @param only empty for all
   * @param keep empty for as many generations as the last backup kept
   * @param force whether the folder may be another cluster's
   */
  public void run(List<Service> only, Optional<Integer> keep, boolean force) throws IOException {
    List<Generation> before = generations.all();
    Optional<Manifest> last = before.stream().reduce((older, newer) -> newer).map(folder::describe);
    if (last.isPresent() && !force) {
      requireOwn(last.get());
    }
    if (last.isPresent() && generations.isFlat(before.get(0))) {
      generations.adopt(before.get(0), last.get());
    }
    int number = before.isEmpty() ? 1 : before.get(before.size() - 1).number() + 1;
    int first = last.filter(this::isOfThisCluster).map(Manifest::cluster).orElse(number);
    int kept = keep.orElseGet(() -> lastKeep(before));
    Instant began = Instant.now();
    try {
      Path draft = generations.begin(number);
      for (Service service : only.isEmpty() ? offered() : only) {
        save(service, draft);
      }
      if (saved.isEmpty()) {
        return;
      }
      Map<String, Part> parts = new TreeMap<>();
      saved.forEach((service, report) -> parts.put(service.toString(), Part.of(report)));
      generations.commit(
          number, new Manifest(began.toString(), first, cluster.ids(), kept, parts, failed));
    } finally {
      generations.deleteDrafts();
    }
    saved.forEach((service, report) -> outcome.done(service, number, report));
    folder.forgetSuccessors();
    generations.linkNewest();
    deleteOld(kept);
  }

  private static int lastKeep(List<Generation> all) {
    return all.stream()
        .flatMap(it -> it.manifest().stream())
        .map(Manifest::keep)
        .reduce(USUAL_KEEP, (older, newer) -> newer);
  }

  private boolean isOfThisCluster(Manifest last) {
    return cluster.hasOneOf(last.voters());
  }

  private void requireOwn(Manifest last) throws IOException {
    boolean own =
        last.voters().isEmpty()
            ? !cluster.beganAfter(Instant.parse(last.taken()))
            : isOfThisCluster(last);
    if (!own && !cluster.hasOneOf(folder.successors())) {
      throw CommandFailure.failed(
          ("%s has the backups of another cluster, the last of %s; nothing was written. If the disks were lost, run `troupe restore %1$s`. "
                  + "Otherwise name a new folder, or add --force once, which keeps that backup")
              .formatted(generations.top(), last.taken()));
    }
  }

  /** Also names all that is not among them. */
  private List<Service> offered() throws IOException {
    Set<String> others = new TreeSet<>(cluster.roles());
    List<Service> offered = new ArrayList<>();
    for (Service service : Service.ALL) {
      // After the last user's removal, a restore must not bring back those of an older backup.
      boolean hadUsers =
          service.equals(Service.USERS) && generations.newestWith(service).isPresent();
      if (others.remove(service.toString()) || hadUsers) {
        offered.add(service);
      } else if (generations.newestWith(service).isPresent()) {
        missed(service);
      }
    }
    if (offered.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NOBODY,
          "no node of the cluster in "
              + cluster.known().data()
              + " offers a service to back up; `troupe status` shows the nodes and their roles");
    }
    others.forEach(
        role ->
            outcome.leftOut(
                role,
                ServiceSpecs.of(Set.of(role))
                    .map(ServiceSpec::withoutBackup)
                    .findFirst()
                    .orElse("it has no backup")));
    if (!cluster.silent().isEmpty()
        && Service.ALL.stream()
            .anyMatch(it -> !offered.contains(it) && !it.equals(Service.USERS))) {
      outcome.leftOut(
          "others", "any service that runs only on the silent nodes " + cluster.silent());
    }
    return offered;
  }

  private void missed(Service service) {
    if (cluster.silent().isEmpty()) {
      outcome.leftOut(service.toString(), "no node has this role; its earlier backups stay");
    } else {
      fail(service, "no node that answers has this role, and " + cluster.silent() + " are silent");
    }
  }

  private void save(Service service, Path draft) throws IOException {
    RestoreMark restore = cluster.restore();
    if (restore.source().services().contains(service.role())) {
      // A part of a backup must not become the newest backup.
      if (restore.closed().contains(service.role()) || service.equals(Service.USERS)) {
        fail(service, "not saved. " + restore.advice());
        return;
      }
      outcome.failed(service.toString(), "saved as it is. " + restore.advice());
    }
    try {
      if (service.hasPieces()) {
        FlatBackup.lockOut(service.fileIn(generations.top()));
      }
      Report report = folder.part(service, draft, Selection.ALL).save(cluster.known());
      saved.put(service, report);
      if (HostKeyBackup.belongsTo(service)) {
        HostKeyBackup.in(draft).save(cluster.known(), outcome);
      }
      if (report.lacking() > 0) {
        outcome.failed(
            service.toString(),
            report.lacking() + " of its files could not be read; the others are saved");
      }
    } catch (IOException | RuntimeException e) {
      Disk.deleteTree(service.in(draft));
      boolean ofDisk = e instanceof IOException || e instanceof UncheckedIOException;
      String advice =
          ofDisk
              ? "; if the disk of %s is full, `troupe backup --delete N` frees a generation"
                  .formatted(generations.top())
              : "";
      fail(service, Failures.text(e) + advice);
      if (ofDisk) { // the new pieces may have taken the space that the other services need
        deleteUnusedPieces(service);
      }
    }
  }

  private void fail(Service service, String why) {
    failed.put(service.toString(), why);
    outcome.failed(service.toString(), why);
  }

  /** A service that has failed keeps its new pieces for the next try. */
  private void deleteOld(int keep) throws IOException {
    List<Generation> all = generations.all();
    NavigableMap<Integer, Manifest> known = new TreeMap<>();
    all.forEach(it -> it.manifest().ifPresent(manifest -> known.put(it.number(), manifest)));
    Set<Integer> kept = RetentionRules.kept(known, keep);
    for (Generation generation : all) {
      if (generation.manifest().isPresent() && !kept.contains(generation.number())) {
        generations.delete(generation);
      }
    }
    saved.keySet().forEach(this::deleteUnusedPieces);
  }

  private void deleteUnusedPieces(Service service) {
    try {
      if (service.hasPieces()) {
        generations.deleteUnusedPieces(service);
      }
    } catch (IOException e) {
      outcome.failed(service + "/pieces", Failures.text(e));
    }
  }
}
