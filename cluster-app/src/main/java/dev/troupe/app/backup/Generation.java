package dev.troupe.app.backup;

import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.Manifest.Part;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The result of one run of {@code backup}. It never changes. */
record Generation(int number, Path folder, Optional<Manifest> manifest) {

  /** True also if the file is gone, so that its loss is noticed. */
  boolean has(Service service) {
    return part(service).isPresent() || Files.exists(service.fileIn(folder));
  }

  List<Service> services() {
    return Service.ALL.stream().filter(this::has).toList();
  }

  /** Without a manifest, it is known only to be of its own. */
  boolean isOfClusterOf(Generation other) {
    return number == other.number
        || (manifest.isPresent()
            && manifest.map(Manifest::cluster).equals(other.manifest.map(Manifest::cluster)));
  }

  Optional<Part> part(Service service) {
    return manifest.map(it -> it.services().get(service.toString()));
  }
}
