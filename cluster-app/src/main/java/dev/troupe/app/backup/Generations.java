package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.migration.FlatBackup;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The folders {@code generations/N} of a backup. One appears and disappears by a rename. The newest
 * file of each service also has a name at the top, where scripts read it.
 */
record Generations(Path top) {
  private static final String NUMBER = "[1-9][0-9]{0,8}";
  private static final String DRAFT = ".part";

  private Path folder() {
    return top.resolve("generations");
  }

  /** The oldest first. A {@link FlatBackup} is itself the only one. */
  List<Generation> all() throws IOException {
    List<Generation> all =
        named(NUMBER).stream()
            .map(
                it ->
                    new Generation(
                        Integer.parseInt(it.getFileName().toString()), it, Manifest.read(it)))
            .sorted(Comparator.comparingInt(Generation::number))
            .toList();
    Generation flat = new Generation(FlatBackup.GENERATION, top, Optional.empty());
    return all.isEmpty() && !flat.services().isEmpty() ? List.of(flat) : all;
  }

  boolean isFlat(Generation generation) {
    return generation.folder().equals(top);
  }

  Generation get(int number) throws IOException {
    List<Generation> all = all();
    return all.stream()
        .filter(it -> it.number() == number)
        .findFirst()
        .orElseThrow(
            () ->
                CommandFailure.failed(
                    "%s has no generation %s, only %s"
                        .formatted(top, number, all.stream().map(Generation::number).toList())));
  }

  Optional<Generation> newestWith(Service service) throws IOException {
    return all().stream().filter(it -> it.has(service)).reduce((older, newer) -> newer);
  }

  private List<Path> named(String pattern) throws IOException {
    if (!Files.exists(folder())) {
      return List.of();
    }
    try (Stream<Path> inside = Files.list(folder())) {
      return inside.filter(it -> it.getFileName().toString().matches(pattern)).toList();
    }
  }

  /** Makes an empty folder, which counts only after {@link #commit}. */
  Path begin(int number) throws IOException {
    deleteDrafts();
    return Disk.createFolders(folder().resolve(number + DRAFT));
  }

  void commit(int number, Manifest manifest) throws IOException {
    Path draft = folder().resolve(number + DRAFT);
    manifest.write(draft);
    Disk.rename(draft, folder().resolve(Integer.toString(number)));
  }

  /** Its pieces stay until {@link #deleteUnusedPieces}. */
  void delete(Generation generation) throws IOException {
    deleteDrafts();
    Disk.rename(generation.folder(), folder().resolve(generation.number() + DRAFT));
    deleteDrafts();
  }

  void deleteDrafts() throws IOException {
    for (Path draft : named(NUMBER + Pattern.quote(DRAFT))) {
      Disk.deleteTree(draft);
    }
  }

  /** Makes a generation of a {@link FlatBackup}. */
  void adopt(Generation flat, Manifest manifest) throws IOException {
    List<Path> files = flat.services().stream().map(it -> it.fileIn(top)).toList();
    FlatBackup.adopt(top, files, begin(flat.number()), Generations::link);
    commit(flat.number(), manifest);
  }

  /** Brings the names at the top up to date. */
  void linkNewest() throws IOException {
    for (Service service : Service.ALL) {
      Path name = service.fileIn(top);
      Optional<Path> newest = newestWith(service).map(it -> service.fileIn(it.folder()));
      if (newest.isEmpty()) {
        Files.deleteIfExists(name);
      } else if (Files.exists(newest.get())
          && !(Files.exists(name) && Files.isSameFile(name, newest.get()))) {
        link(newest.get(), name);
      }
    }
  }

  private static void link(Path file, Path name) throws IOException {
    Path draft =
        Disk.createFolders(name.toAbsolutePath().getParent()).resolve(name.getFileName() + ".new");
    Files.deleteIfExists(draft);
    try {
      Files.createLink(draft, file);
    } catch (FileSystemException | UnsupportedOperationException noHardLinks) {
      Disk.sync(Files.copy(file, draft));
    }
    Disk.rename(draft, name);
  }

  Pieces pieces(Service service) {
    return new Pieces(service.in(top).resolve("pieces"));
  }

  /** Deletes none if a list cannot be read. */
  void deleteUnusedPieces(Service service) throws IOException {
    long[] used = {};
    for (Generation generation : all()) {
      if (generation.has(service)) {
        used = Pieces.union(used, piecesOf(generation, service));
      }
    }
    pieces(service).keepOnly(used);
  }

  private static LongStream piecesOf(Generation generation, Service service) throws IOException {
    Path list = service.fileIn(generation.folder());
    LongStream.Builder names = LongStream.builder();
    try {
      new FileList(list)
          .read(
              batch ->
                  batch.forEach(
                      entry -> entry.pieces().forEach(name -> names.add(Pieces.shortName(name)))));
    } catch (IOException e) {
      throw new IOException(
          "%s cannot be read, so no piece is freed; `troupe backup --delete %s` gives that generation up"
              .formatted(list, generation.number()),
          e);
    }
    return names.build();
  }
}
