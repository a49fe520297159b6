package dev.troupe.company;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * How the tests start the product's JVMs: as {@code ./troupe} does, from an archive of classes as a
 * JVM has them in memory, which halves the time of every start. It is made anew when a jar has
 * changed. Such an archive is of jars alone, so classes that Maven has not packaged yet are packed.
 */
public final class QuickStart {

  /** As {@code ./troupe} has it: a command ends at once, so it compiles only what is very hot. */
  public static final String LATE_COMPILER = "-XX:CompileThresholdScaling=5";

  /** A cluster draws its SFTP host keys at the first backup or connection. */
  public static final String SMALL_HOST_KEY = "-Dtest.sftp.rsa-bits=1024";

  /** Users' nodes get it, too. With less, a start collects the whole heap several times. */
  public static final String ROOM_FOR_CLASSES = "-XX:MetaspaceSize=96m";

  private static final long LIMIT_SECONDS = Cli.LIMIT.toSeconds();
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private static QuickStart instance;

  private final String classPath;
  private final Path archive;
  private final Path nativeFolder;

  private QuickStart() throws IOException, InterruptedException {
    Path folder = Files.createDirectories(Path.of("target", "quick-start").toAbsolutePath());
    classPath =
        jars(folder).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    archive = folder.resolve("classes.jsa");
    nativeFolder = unpackTheEngine(folder);
    Path madeFrom = folder.resolve("made-from.txt");
    String jars = versionsOf(JAVA + File.pathSeparator + classPath);
    if (Files.notExists(madeFrom) || !Files.readString(madeFrom).equals(jars)) {
      Files.deleteIfExists(madeFrom);
      makeArchive(folder);
      Files.writeString(madeFrom, jars);
    }
  }

  private static String versionsOf(String files) {
    return Stream.of(files.split(File.pathSeparator))
        .map(File::new)
        .map(file -> file + " " + file.length() + " " + file.lastModified())
        .collect(Collectors.joining("\n"));
  }

  private void makeArchive(Path folder) throws IOException, InterruptedException {
    Files.deleteIfExists(archive);
    List<String> command = new ArrayList<>(List.of(JAVA, "-XX:ArchiveClassesAtExit=" + archive));
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:disable"));
    command.addAll(List.of("-cp", classPath, "dev.troupe.app.Main", "warm-up"));
    Path said = folder.resolve("warm-up.txt");
    Process warmUp =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    boolean ended = warmUp.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
    warmUp.destroyForcibly();
    if (!ended || warmUp.exitValue() != 0) {
      throw new IllegalStateException("warm-up failed: " + Files.readString(said));
    }
  }

  private static synchronized QuickStart instance() {
    if (instance == null) {
      try {
        instance = new QuickStart();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
    return instance;
  }

  /** The product and what it needs, without the tests' own classes. */
  public static String classPath() {
    return instance().classPath;
  }

  /** The archive, for {@code -XX:SharedArchiveFile}. */
  public static Path archive() {
    return instance().archive;
  }

  /**
   * An option by which a node finds RocksDB's native part, unpacked once for all of them. Without
   * it a node unpacks its own at each start, as users' do, and as those of the demo do here.
   */
  public static String nativeLibrary() {
    return "-Djava.library.path=" + instance().nativeFolder;
  }

  /** Options that save a JVM many page faults on Linux. Users' nodes get them, too. */
  public static String[] hugePages() {
    return new String[] {"-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages"};
  }

  /** Options that map the archive as it is. At a random address a JVM would rewrite all of it. */
  public static String[] archiveInPlace() {
    return new String[] {"-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"};
  }

  /** {@code java} with the options and the class path for a quick start, up to the main class. */
  public static List<String> java(String... options) {
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
    command.addAll(List.of("-Xshare:auto", "-XX:SharedArchiveFile=" + archive(), "-Xlog:disable"));
    command.addAll(List.of(archiveInPlace()));
    command.addAll(
        List.of("--enable-native-access=ALL-UNNAMED", "-Dsun.misc.unsafe.memory.access=allow"));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", classPath(), "dev.troupe.app.Main"));
    return command;
  }

  /**
   * Executes a command that starts nodes. They inherit the class path and the archive that this
   * JVM's properties name, so for that time these are the product's.
   */
  static synchronized <T> T asLauncher(Supplier<T> command) {
    String product = classPath();
    String own = System.setProperty("java.class.path", product);
    System.setProperty("troupe.classes", archive().toString());
    try {
      return command.get();
    } finally {
      System.setProperty("java.class.path", own);
      System.clearProperty("troupe.classes");
    }
  }

  private static Path unpackTheEngine(Path folder) throws IOException {
    Path library = folder.resolve(System.mapLibraryName("rocksdbjni"));
    try (InputStream packed =
        RocksDB.class
            .getClassLoader()
            .getResourceAsStream(Environment.getJniLibraryFileName("rocksdb"))) {
      Files.copy(packed, library, StandardCopyOption.REPLACE_EXISTING);
    }
    return folder;
  }

  private static List<Path> jars(Path folder) throws IOException {
    Set<Path> jars = new LinkedHashSet<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path path = Path.of(entry).toAbsolutePath();
      if (Files.isRegularFile(path)) {
        jars.add(path);
      } else if (Files.isDirectory(path) && !isOfTests(path)) {
        // Several modules lie in folders of the same name.
        String name = jars.size() + "-" + path.getParent().getParent().getFileName() + ".jar";
        jars.add(pack(path, folder.resolve(name)));
      }
    }
    return List.copyOf(jars);
  }

  /** Only Maven calls the product's folders "classes". */
  private static boolean isOfTests(Path folder) {
    return folder.endsWith("test-classes") || Files.exists(folder.resolve("logback-test.xml"));
  }

  private static Path pack(Path classes, Path jar) throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(classes)) {
      files = walk.filter(Files::isRegularFile).sorted().toList();
    }
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file)) {
      for (Path one : files) {
        out.putNextEntry(new JarEntry(classes.relativize(one).toString()));
        Files.copy(one, out);
        out.closeEntry();
      }
    }
    // A jar with another date would need another archive.
    long newest = files.stream().mapToLong(one -> one.toFile().lastModified()).max().orElse(0);
    return Files.setLastModifiedTime(jar, FileTime.fromMillis(newest));
  }
}
