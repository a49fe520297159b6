package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** The users' programs. */
final class JobSources {

  static final Sources ALL = new Sources("/mapreduce-jobs");

  private JobSources() {}

  /** The class of the user's program for Troupe, which on tables is a pipeline. */
  static String program(JobKind kind) {
    return switch (kind) {
      case WORD_COUNT -> "UserWordCount";
      case SORT -> throw new IllegalArgumentException("the sort is built in");
      case HOUR -> throw new IllegalArgumentException("the hour runs from source files");
      case TABLE_SUM -> "TableSum";
      case TABLE_JOIN -> "TableJoin";
      case Q1, Q3, Q6, Q10 -> kind.name();
    };
  }

  /** The class that does the sum or the join with a mapper and a reducer. */
  static String handWritten(JobKind kind) {
    return "User" + program(kind);
  }

  /** Makes the jar with all programs for Troupe in a folder. */
  static Path jar(Path folder) throws IOException {
    List<String> names = new ArrayList<>(List.of("Tokens"));
    for (JobKind kind : EnumSet.complementOf(EnumSet.of(JobKind.SORT, JobKind.HOUR))) {
      names.add(program(kind));
      if (kind.input() == JobInput.TABLES) {
        names.add(handWritten(kind));
      }
    }
    Path classes =
        ALL.compile(folder, System.getProperty("java.class.path"), names.toArray(String[]::new));
    Path jar = folder.resolve("jobs.jar");
    Sources.run("jar", List.of("cf", jar.toString(), "-C", classes.toString(), "."));
    return jar;
  }
}
