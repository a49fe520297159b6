package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Executes the commands of a shell one after the other in one JVM, which costs a fraction of their
 * processes. They get that JVM's working folder and environment, and print what {@link Cli#execute}
 * catches. The shell and the JVM speak through two named pipes.
 */
public final class WarmCommands {
  private final Path folder;

  private WarmCommands(Path folder) {
    this.folder = folder;
  }

  /** Makes a new folder with the pipes. */
  public static WarmCommands in(Path folder) throws IOException {
    Files.createDirectory(folder);
    Cli.start(new ProcessBuilder("mkfifo", "words", "status").directory(folder.toFile()))
        .await()
        .ok();
    return new WarmCommands(folder);
  }

  /** Serves the pipes in the given folder, for a shell that the test's JVM cannot stand in for. */
  public static void main(String[] args) {
    new WarmCommands(Path.of(args[0])).serve();
  }

  /**
   * Lines for a script {@code troupe}, which execute its command and exit. They pass over what
   * starts nodes, and over the first use of each command of {@code mr}, whose JVM starts in a way
   * of its own.
   */
  public String script() {
    return """
    warm='%s'
    case $1 in
      node | up) ;;
      *)
        if [ "$1" != mr ] || ! mkdir "$warm/mr-$2" 2> /dev/null; then
          printf '%%s\\0' "$@" > "$warm/words"
          read -r status < "$warm/status"
          cat "$warm/out"
          cat "$warm/err" >&2
          exit "$status"
        fi ;;
    esac
    """
        .formatted(folder);
  }

  /** The shell's command that ends {@link #serve}. */
  String end() {
    return ": > \"%s/words\"".formatted(folder);
  }

  void serve() {
    try {
      for (String words = next(); !words.isEmpty(); words = next()) {
        execute(words.substring(0, words.length() - 1).split("\0", -1));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String next() throws IOException {
    return new String(Files.readAllBytes(folder.resolve("words")), UTF_8);
  }

  private void execute(String[] words) throws IOException {
    Cli.Outcome outcome = new Cli.Outcome(1, "", "the warm JVM has failed\n");
    try {
      outcome = Cli.execute(words);
    } finally {
      Files.writeString(folder.resolve("out"), outcome.out());
      Files.writeString(folder.resolve("err"), outcome.err());
      Files.writeString(folder.resolve("status"), outcome.status() + "\n");
    }
  }
}
