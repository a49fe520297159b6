package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Mapper;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Mappers that nobody should write, and that somebody does. */
final class BadMappers {

  private BadMappers() {}

  /** The common form: bad on the second line. */
  abstract static class Bad implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) throws Exception {
      if (line.equals("bad")) {
        misbehave();
      }
      context.emit(line, offset);
    }

    abstract void misbehave() throws Exception;
  }

  static final class Throws extends Bad {
    @Override
    void misbehave() {
      System.out.println("about to fail");
      throw new IllegalStateException("no", new IOException("the cause"));
    }
  }

  static final class Overflows extends Bad {
    @Override
    void misbehave() {
      depth(1);
    }

    private long depth(long above) {
      return above == 0 ? 0 : depth(above + 1) + 1;
    }
  }

  static final class Loops extends Bad {
    private long turns;

    @Override
    void misbehave() {
      while (turns >= 0) {
        turns = Math.max(0, turns + 1);
      }
    }
  }

  static final class Prints extends Bad {
    @Override
    void misbehave() {
      while (true) {
        System.out.println("and another line");
      }
    }
  }

  static final class PrintsPastTheLog extends Bad {
    @Override
    void misbehave() throws IOException {
      try (FileOutputStream err = new FileOutputStream(FileDescriptor.err)) {
        while (true) {
          err.write(new byte[1_000]);
        }
      }
    }
  }

  static final class Eats extends Bad {
    private final List<long[]> eaten = new ArrayList<>();

    @Override
    void misbehave() {
      while (true) {
        eaten.add(new long[100_000]);
      }
    }
  }

  static final class Exits extends Bad {
    @Override
    void misbehave() {
      System.exit(0);
    }
  }

  static final class Babbles extends Bad {
    @Override
    void misbehave() throws IOException {
      System.err.println("to System.err");
      System.out.close();
      // As the JVM does with a warning.
      new FileOutputStream(FileDescriptor.out).write("to 1\n".getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Counts the attempts that this JVM has seen. */
  static final class CountsRuns implements Mapper<Long, String, String, Long> {
    private static long runs;

    @Override
    public void begin(Context<String, Long> context) {
      count();
      context.count("runs " + runs, 1);
      context.count("process " + ProcessHandle.current().pid(), 1);
    }

    private static void count() {
      runs++;
    }

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      context.emit(line, offset);
    }
  }
}
