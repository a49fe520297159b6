package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The users' programs. */
final class JobSources {

  /** The class of the user's job for Troupe. */
  static final String WORD_COUNT = "UserWordCount";

  static final Sources ALL = new Sources("/mapreduce-jobs");

  private JobSources() {}

  /** Makes the jar with {@link #WORD_COUNT} and the jobs on tables in a folder. */
  static Path wordCountJar(Path folder) throws IOException {
    Path classes =
        ALL.compile(
            folder,
            System.getProperty("java.class.path"),
            WORD_COUNT,
            "Tokens",
            "UserTableSum",
            "UserTableJoin");
    Path jar = folder.resolve("word-count.jar");
    Sources.run("jar", List.of("cf", jar.toString(), "-C", classes.toString(), "."));
    return jar;
  }
}
