package dev.troupe.app;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** A copy writes a draft beside its target. The draft's name has a hash of the target's name. */
public final class DraftNames {
  private DraftNames() {}

  public static Path newDraft(Path target) {
    return target.resolveSibling(".troupe-" + hash(target) + "." + UUID.randomUUID() + ".part");
  }

  public static boolean isDraft(String name) {
    return name.startsWith(".troupe-") && name.endsWith(".part");
  }

  /** Deletes what a killed copy to these targets has left. The drafts of other targets stay. */
  public static void deleteDrafts(Stream<Path> targets) throws IOException {
    Map<Path, Set<String>> byFolder =
        targets
            .map(Path::toAbsolutePath)
            .filter(target -> target.getParent() != null)
            .collect(groupingBy(Path::getParent, mapping(DraftNames::hash, toSet())));
    for (Path folder : byFolder.keySet().stream().filter(Files::isDirectory).toList()) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          String name = file.getFileName().toString();
          if (isDraft(name) && byFolder.get(folder).contains(name.split("[-.]", -1)[2])) {
            Files.deleteIfExists(file);
          }
        }
      }
    }
  }

  private static String hash(Path target) {
    return Integer.toHexString(target.getFileName().toString().hashCode());
  }
}
