package dev.troupe.frangipani.nio;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SPARSE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The local disk is the judge. Other JDKs and systems choose other exceptions in the corners. */
@EnabledOnOs(OS.LINUX)
@EnabledOnJre(JRE.JAVA_17)
class DifferentialTest extends TwoWorkstations {
  private enum Step {
    MKDIR,
    PUT,
    GET,
    DELETE,
    MOVE,
    REPLACE,
    COPY,
    LINK,
    SYMLINK,
    READ_LINK,
    LIST,
    STAT,
    REAL_PATH,
    SAME_FILE,
    CHANNEL
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void operationsEndAsOnTheLocalDisk(long seed) throws IOException {
    compare(seed, 500);
  }

  @Test
  @Tag("soak")
  @Timeout(1200)
  void manySeeds() throws IOException {
    for (long seed = 3; seed < 40; seed++) {
      compare(seed, 1000);
    }
  }

  private void compare(long seed, int steps) throws IOException {
    Path judge = Files.createDirectory(local.resolve("seed" + seed)).toRealPath();
    List<Path> ours =
        List.of(Files.createDirectory(here.resolve("seed" + seed)), there.resolve("seed" + seed));
    for (Path root : List.of(judge, ours.get(0))) {
      Files.createDirectories(root.resolve("a/b"));
    }
    Random random = new Random(seed);
    for (int i = 0; i < steps; i++) {
      Step step = Step.values()[random.nextInt(Step.values().length)];
      String first = name(random);
      String second = name(random);
      long details = random.nextLong();
      Function<Path, String> on =
          root ->
              outcome(
                      () ->
                          take(
                              step, root.resolve(first), root.resolve(second), new Random(details)))
                  .replace(root.toString(), "");
      assertThat(on.apply(ours.get(i / 50 % 2)))
          .as("seed %d, step %d: %s %s %s", seed, i, step, first, second)
          .isEqualTo(on.apply(judge));
    }
    assertThat(tree(ours.get(0))).isEqualTo(tree(judge));
  }

  private static String name(Random random) {
    return random
        .ints(1 + random.nextInt(7) / 3, 'a', 'e')
        .mapToObj(Character::toString)
        .collect(Collectors.joining("/"));
  }

  private static Object take(Step step, Path path, Path other, Random random) throws IOException {
    return switch (step) {
      case MKDIR -> Files.createDirectory(path);
      case PUT -> Files.write(path, bytes(random).array());
      case GET -> Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path));
      case DELETE -> Files.deleteIfExists(path);
      case MOVE -> Files.move(path, other);
      // The JDK deletes the target first, also if the move then fails or the source was behind it.
      case REPLACE -> Files.move(path, path.resolveSibling("d"), REPLACE_EXISTING);
      case COPY ->
          Files.copy(
              path,
              other,
              some(random, NOFOLLOW_LINKS, COPY_ATTRIBUTES).toArray(CopyOption[]::new));
      case LINK -> Files.isDirectory(other) ? 0 : Files.createLink(path, other);
      case SYMLINK -> Files.createSymbolicLink(path, other.getFileName());
      case READ_LINK -> Files.readSymbolicLink(path);
      case LIST -> list(path);
      case STAT ->
          new TreeMap<>(
              Files.readAttributes(
                  path,
                  "isDirectory,isRegularFile,isSymbolicLink",
                  some(random, NOFOLLOW_LINKS).toArray(LinkOption[]::new)));
      case REAL_PATH -> path.toRealPath();
      case SAME_FILE -> Files.isSameFile(path, other);
      case CHANNEL -> Files.isDirectory(path) ? 0 : useChannel(path, random);
    };
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  private static List<String> useChannel(Path path, Random random) throws IOException {
    List<String> outcomes = new ArrayList<>();
    OpenOption[] options =
        some(
                random,
                READ,
                READ,
                WRITE,
                WRITE,
                APPEND,
                CREATE,
                CREATE_NEW,
                TRUNCATE_EXISTING,
                SPARSE)
            .toArray(OpenOption[]::new);
    try (FileChannel channel = FileChannel.open(path, options)) {
      for (int i = 0; i < 20; i++) {
        int kind = random.nextInt(9);
        ByteBuffer[] buffers = {bytes(random), bytes(random)};
        String outcome = outcome(() -> use(channel, kind, buffers, random.nextInt(200_000)));
        outcomes.add(
            List.of(
                    kind,
                    outcome,
                    channel.position(),
                    channel.size(),
                    buffers[0].flip().hashCode(),
                    buffers[1].flip().hashCode())
                .toString());
      }
    }
    return outcomes;
  }

  private static Object use(FileChannel channel, int kind, ByteBuffer[] buffers, long at)
      throws IOException {
    return switch (kind) {
      case 0 -> channel.read(buffers[0]);
      case 1 -> channel.read(buffers[0], at);
      case 2 -> channel.read(buffers);
      case 3 -> channel.write(buffers[0]);
      case 4 -> channel.write(buffers[0], at);
      case 5 -> channel.write(buffers);
      case 6 -> channel.position(at).isOpen();
      case 7 -> channel.truncate(at).isOpen();
      default -> channel.tryLock(at, 50_000, at % 2 == 0).isValid();
    };
  }

  private static Stream<Object> some(Random random, Object... options) {
    return Stream.of(options).filter(option -> random.nextInt(3) == 0);
  }

  private static ByteBuffer bytes(Random random) {
    byte[] bytes = new byte[random.nextInt(1 << random.nextInt(18))];
    random.nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  @Test
  void pathsAreThoseOfUnix() {
    List<String> texts =
        List.of(
            "",
            "/",
            ".",
            "..",
            "a",
            "ab",
            "/a",
            "a/b",
            "b",
            "/a/b/",
            "//a//c",
            "../a",
            "a/..",
            "/../a/./b",
            "../../b",
            ".a",
            "a/../../c");
    List<BiFunction<Path, Path, Object>> questions =
        List.of(
            Path::resolve,
            Path::resolveSibling,
            Path::relativize,
            Path::startsWith,
            Path::endsWith,
            Path::equals,
            (a, b) -> Integer.signum(a.compareTo(b)),
            (a, b) -> a.subpath(1, b.getNameCount()),
            (a, b) ->
                Arrays.asList(
                    a.getParent(), a.getRoot(), a.getFileName(), a.normalize(), a.getNameCount()),
            (a, b) -> a.getFileSystem().getPath(a.toString(), "", b.toString()),
            (a, b) -> a.getFileSystem().getPathMatcher("glob:*/{b,c}").matches(a));
    for (String a : texts) {
      for (String b : texts) {
        Function<FileSystem, List<String>> answers =
            files ->
                questions.stream()
                    .map(
                        question ->
                            outcome(() -> question.apply(files.getPath(a), files.getPath(b))))
                    .toList();
        assertThat(answers.apply(here.getFileSystem()))
            .as("'%s' and '%s'", a, b)
            .isEqualTo(answers.apply(FileSystems.getDefault()));
      }
    }
  }
}
