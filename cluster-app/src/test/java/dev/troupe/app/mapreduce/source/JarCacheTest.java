package dev.troupe.app.mapreduce.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a source file is compiled again, and what the cache withstands. */
class JarCacheTest {
  private static final String USER = System.getProperty("user.name");
  private static final byte[] JAR = {1, 2, 3};

  @TempDir private Path folder;
  private JarCache cache;

  @BeforeEach
  void open() {
    cache = JarCache.open(folder.resolve("cache"), USER).orElseThrow();
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  /** The bytes of all classes, in which their constants can be seen. */
  private String classes(Path source, Path... libraries) throws IOException {
    byte[] jar = JobSource.jar(source, List.of(libraries), Optional.of(cache));
    StringBuilder all = new StringBuilder();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
      while (in.getNextEntry() != null) {
        all.append(new String(in.readAllBytes(), ISO_8859_1));
      }
    }
    return all.toString();
  }

  private List<Path> entries() throws IOException {
    try (Stream<Path> files = Files.list(cache.folder())) {
      return files.toList();
    }
  }

  /** A compilation replaces the entry's file. */
  private Object inodeOfEntry() throws IOException {
    assertThat(entries()).hasSize(1);
    return Files.getAttribute(entries().get(0), "fileKey");
  }

  @Test
  void dataBesideTheSourceAreNotRead() throws IOException {
    Path job = write("A.java", "class A { String text = \"one\"; }");
    try (RandomAccessFile data = new RandomAccessFile(folder.resolve("data.csv").toFile(), "rw")) {
      data.setLength(3L << 30); // more than an array holds
    }
    assertThat(classes(job)).contains("one");
  }

  @Test
  void onlyAChangeOfAFileThatWasUsedCompilesAgain() throws IOException {
    Path job = write("A.java", "class A { String text = util.B.TEXT; }");
    write("util/B.java", "package util; public class B { public static String TEXT = \"one\"; }");
    write("Other.java", "class Other {}");
    String first = classes(job);
    Object entry = inodeOfEntry();
    write("Other.java", "no Java");
    assertThat(classes(job)).isEqualTo(first).contains("one");
    assertThat(inodeOfEntry()).isEqualTo(entry);

    write("util/B.java", "package util; public class B { public static String TEXT = \"two\"; }");
    assertThat(classes(job)).contains("two");
    write("A.java", "class A { String text = \"three\"; }");
    assertThat(classes(job)).contains("three").doesNotContain("two");
  }

  @Test
  void aNewFileThatHidesAnImportedClassIsSeen() throws IOException {
    Path job = write("A.java", "import java.util.*; class A { Date day; }");
    assertThat(classes(job)).contains("java/util/Date");
    write("Date.java", "class Date {}");
    assertThat(classes(job)).doesNotContain("java/util/Date");
  }

  @Test
  void aLibraryIsSeenToChangeEvenIfItKeepsItsDate() throws IOException {
    Path job = write("A.java", "class A { String text = L.TEXT; }");
    Path library = folder.resolve("l.jar");
    for (String text : List.of("one", "two")) {
      Path source = write("lib/L.java", "class L { static final String TEXT = \"" + text + "\"; }");
      Files.write(library, JobSource.jar(source, List.of(), Optional.empty()));
      Files.setLastModifiedTime(library, FileTime.fromMillis(0));
      assertThat(classes(job, library)).contains(text);
    }
    assertThatThrownBy(() -> classes(job)).hasMessageContaining("cannot find symbol");
  }

  @Test
  void aFileBesideTheJobWinsOverANewerClassOfALibrary() throws IOException {
    Path job = write("A.java", "class A { String text = L.TEXT; }");
    String source = "class L { static final String TEXT = \"%s\"; }";
    Path library = folder.resolve("l.jar");
    Path ofLibrary = write("lib/L.java", source.formatted("library"));
    Files.write(library, JobSource.jar(ofLibrary, List.of(), Optional.empty()));
    for (String text : List.of("one", "two")) {
      Files.setLastModifiedTime(write("L.java", source.formatted(text)), FileTime.fromMillis(0));
      assertThat(classes(job, library)).contains(text);
    }
  }

  @Test
  void aMistakeIsToldEachTimeWithItsLineAndWithoutTheImpliedImports() throws IOException {
    write("module-info.java", "module beside {}");
    String text = "import dev.troupe.mapreduce.pipeline.*; abstract class A extends Query { X x; }";
    Path job = write("A.java", text);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> classes(job))
          .isInstanceOf(InvalidJobException.class)
          .hasMessageContainingAll(job + ":1: error: cannot find symbol", text, "1 error");
    }
    assertThat(entries()).isEmpty();
  }

  @Test
  void whatHasChangedDuringACompilationIsNotKept() throws IOException {
    Fingerprint before = Fingerprint.of(Fingerprint.Kind.SOURCE, write("A.java", "old"));
    write("A.java", "new");
    cache.keep("key", List.of(before), JAR);
    write("A.java", "old");
    assertThat(cache.find("key")).isEmpty();
  }

  @Test
  void anEntryThatIsCutShortIsNone() throws IOException {
    cache.keep("key", List.of(), JAR);
    assertThat(cache.find("key")).contains(JAR);
    Path file = entries().get(0);
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length < whole.length; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertThat(cache.find("key")).isEmpty();
    }
  }

  @Test
  void commandsAtOnceAlwaysFindAWholeEntry() {
    byte[] large = new byte[100_000];
    cache.keep("key", List.of(), large);
    IntStream.range(0, 200)
        .parallel()
        .forEach(
            i -> {
              cache.keep("key", List.of(), large);
              assertThat(cache.find("key")).contains(large);
            });
  }

  @Test
  void theEntriesThatWereUsedLastStay() throws IOException {
    cache.keep("used", List.of(), JAR);
    Files.setLastModifiedTime(entries().get(0), FileTime.fromMillis(0));
    Path draft = Files.setLastModifiedTime(write("cache/1.part", ""), FileTime.fromMillis(1_000));
    assertThat(cache.find("used")).isPresent();
    for (int i = 1; i < JarCache.MAX_ENTRIES; i++) {
      cache.keep("key " + i, List.of(), JAR);
    }
    cache.keep("large", List.of(), new byte[JarCache.MAX_BYTES_OF_ENTRY]);
    assertThat(entries()).hasSize(JarCache.MAX_ENTRIES).doesNotContain(draft);
    assertThat(cache.find("used")).isPresent();
    assertThat(cache.find("large")).isEmpty();
  }

  @Test
  void aFolderThatIsNotTheUsersAloneIsNotUsed() throws IOException {
    assertThat(JarCache.open(cache.folder(), "somebody else")).isEmpty();
    Path link = Files.createSymbolicLink(folder.resolve("link"), cache.folder());
    assertThat(JarCache.open(link, USER)).isEmpty();
    Files.setPosixFilePermissions(cache.folder(), PosixFilePermissions.fromString("rwxrwx---"));
    assertThat(JarCache.open(cache.folder(), USER)).isEmpty();
    assertThat(JarCache.open(folder.resolve("missing/cache"), USER)).isEmpty();
  }

  @Test
  void aCacheThatCannotBeWrittenOnlyCostsTime() throws IOException {
    Files.delete(cache.folder());
    assertThat(classes(write("A.java", "class A { String text = \"one\"; }"))).contains("one");
  }
}
