package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lists of old files that the linter leaves out can only shrink. */
@Tag("structure")
class UncheckedFilesTest {
  /** One list for each module, named after its artifact. */
  private static final String LISTS = ".mvn/unchecked";

  /** A checksum of each entry that the lists began with, as a checkout may have no history. */
  private static final String ORIGINAL = "src/test/resources/unchecked-files.crc32";

  private static final Pattern ARTIFACT = Pattern.compile("(?m)^  <artifactId>(.*)</artifactId>");

  /** {@code file} is relative to one of the module's folders of sources. */
  private record Entry(String artifact, String file) {
    /** A file keeps its exemption in the modules that were split from its own. */
    private String originalArtifact() {
      return artifact.replaceFirst("^actors-raft-(core|store.*)", "actors-raft");
    }

    /**
     * Of the places where the file may have been: in a package above, or in one of the app's first.
     */
    Stream<String> checksums() {
      String name = file.substring(file.lastIndexOf('/'));
      Stream<String> above =
          Stream.iterate(Path.of(file).getParent(), Objects::nonNull, Path::getParent)
              .map(Path::toString);
      return Stream.concat(above, Stream.of("dev/troupe/app/cli", "dev/troupe/app/ops"))
          .map(folder -> checksum(folder + name));
    }

    private String checksum(String place) {
      CRC32 crc = new CRC32();
      crc.update((originalArtifact() + " " + place).getBytes(UTF_8));
      return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    boolean existsIn(Path module) {
      return module != null
          && Stream.of("src/main/java", "src/test/java", "java")
              .anyMatch(sources -> Files.exists(module.resolve(sources).resolve(file)));
    }

    String howToRemove() {
      return "remove the line with " + file + " from " + LISTS + "/" + artifact + ".properties";
    }
  }

  @Test
  void noListHasGainedAFile() throws IOException {
    Set<String> original =
        Set.of(Files.readString(ProjectFiles.ROOT.resolve(ORIGINAL)).split("\\s+"));
    assertThat(original.size())
        .as("checksums in %s, which never changes", ORIGINAL)
        .isEqualTo(1499);

    assertNone(
        "New and renamed files are linted",
        entries().stream().filter(entry -> entry.checksums().noneMatch(original::contains)));
  }

  @Test
  void noListNamesAFileThatIsGone() throws IOException {
    Map<String, Path> modules = modulesByArtifact();

    assertNone(
        "Files were deleted or moved",
        entries().stream().filter(entry -> !entry.existsIn(modules.get(entry.artifact()))));
  }

  private static void assertNone(String problem, Stream<Entry> entries) {
    List<String> steps = entries.map(Entry::howToRemove).toList();
    assertThat(steps).withFailMessage("%s, so%n%s", problem, String.join("\n", steps)).isEmpty();
  }

  /** Reads the lists as Maven does, so that no entry takes effect there and is missed here. */
  private static List<Entry> entries() throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (Stream<Path> lists = Files.list(ProjectFiles.ROOT.resolve(LISTS))) {
      for (Path list : lists.filter(path -> path.toString().endsWith(".properties")).toList()) {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(list)) {
          properties.load(in);
        }
        assertThat(properties).as("%s", list).containsOnlyKeys("unchecked.files");
        String artifact = list.getFileName().toString().replace(".properties", "");
        Stream.of(properties.getProperty("unchecked.files").split(","))
            .filter(file -> !file.equals("end-of-list"))
            .forEach(file -> entries.add(new Entry(artifact, file)));
      }
    }
    return entries;
  }

  private static Map<String, Path> modulesByArtifact() throws IOException {
    Map<String, Path> modules = new HashMap<>();
    for (Path file : ProjectFiles.all()) {
      if (file.endsWith("pom.xml")) {
        Matcher artifact = ARTIFACT.matcher(Files.readString(file));
        if (artifact.find()) {
          modules.put(artifact.group(1), file.getParent());
        }
      }
    }
    return modules;
  }
}
