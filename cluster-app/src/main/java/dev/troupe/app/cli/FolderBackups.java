package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.Backup;
import dev.troupe.app.backup.BackupFolder;
import dev.troupe.app.backup.BackupFolder.Report;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.Restore;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.NodeView;
import dev.troupe.app.ops.StatusClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.gfs.GfsException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** {@code backup} and {@code restore} with a folder, which holds several services. */
record FolderBackups(BackupCommands.Base command, Screen screen) {

  void save() throws IOException {
    KnownCluster cluster = command.options.localCluster();
    List<Service> services = command.only.isEmpty() ? offered(cluster) : chosen();
    try (BackupFolder folder = BackupFolder.toWrite(command.file, screen)) {
      for (Service service : services) {
        if (service == Service.STORE) {
          try (StoreClient store = command.options.client()) {
            command.saved(
                folder.storeFile(), new Backup(store::read, screen).to(folder.storeFile()));
          }
        } else {
          Report report = explained(service, () -> folder.save(service, cluster));
          report(service, report, String.format(Locale.ROOT, "%,d bytes copied", report.copied()));
        }
      }
    }
  }

  private List<Service> chosen() {
    return command.only.stream().distinct().sorted().toList();
  }

  /** The services of the nodes that answer. */
  private static List<Service> offered(KnownCluster cluster) {
    List<NodeView> nodes = new StatusClient().ask(cluster);
    List<Service> services =
        Stream.of(Service.values())
            .filter(service -> nodes.stream().anyMatch(it -> it.services().has(service.toString())))
            .toList();
    if (services.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NOBODY,
          "no node of the cluster in " + cluster.data() + " offers a service to back up");
    }
    return services;
  }

  /** Checks everything before it writes anything. The store comes last, as it cannot resume. */
  void load(boolean checkOnly, boolean resume) throws IOException {
    try (BackupFolder folder = BackupFolder.toRead(command.file, screen)) {
      List<Service> services = held(folder);
      List<Service> files = services.stream().filter(it -> it != Service.STORE).toList();
      for (Service service : files) {
        Report report = folder.check(service);
        if (checkOnly) {
          report(service, report, "undamaged");
        }
      }
      if (!services.contains(Service.STORE)) {
        if (!checkOnly) {
          restore(folder, files, resume);
        }
        return;
      }
      try (FileChannel channel = FileChannel.open(folder.storeFile())) {
        Restore keys = command.checked(folder.storeFile(), channel);
        if (checkOnly) {
          command.report(folder.storeFile(), keys.header(), "undamaged");
          return;
        }
        try (StoreClient store = command.options.client()) {
          keys.requireFit(store);
        }
        restore(folder, files, resume);
        command.restore(folder.storeFile(), keys);
      }
    }
  }

  private List<Service> held(BackupFolder folder) {
    List<Service> held = Stream.of(Service.values()).filter(folder::has).toList();
    if (held.isEmpty() || !held.containsAll(command.only)) {
      throw new CommandFailure(
          ExitCode.FAILED, command.file + " has only these finished backups: " + held);
    }
    return command.only.isEmpty() ? held : chosen();
  }

  private void restore(BackupFolder folder, List<Service> files, boolean resume)
      throws IOException {
    for (Service service : resume ? List.<Service>of() : files) {
      explained(
          service,
          () -> {
            folder.requireFree(service, command.options.localCluster());
            return service;
          });
    }
    for (Service service : files) {
      KnownCluster cluster = command.options.localCluster();
      report(
          service, explained(service, () -> folder.restore(service, cluster, resume)), "restored");
    }
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  private static <T> T explained(Service service, Work<T> work) throws IOException {
    try {
      return work.run();
    } catch (GfsException | FrangipaniException e) {
      throw new CommandFailure(ExitCode.FAILED, service + ": " + e.getMessage(), e);
    }
  }

  private void report(Service service, Report report, String what) {
    String things = service.things();
    command
        .result
        .putObject(service.toString())
        .put("taken", report.taken().toString())
        .put(things, report.files())
        .put("bytes", report.bytes())
        .put("copiedBytes", report.copied());
    command.say(
        "%s: %,d %s with %,d bytes as of %s, %s",
        service.in(command.file), report.files(), things, report.bytes(), report.taken(), what);
  }
}
