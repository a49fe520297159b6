package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.QuickStart;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;

/** Jobs as users bring them: in a jar, and unknown to the nodes. */
public final class UserJobs {

  public static final String MISBEHAVING =
      """
      import dev.troupe.mapreduce.api.*;
      import dev.troupe.mapreduce.jobs.Sum;
      import java.util.ArrayList;
      import java.util.List;

      public class Misbehaving implements Job, Mapper<Long, String, String, Long> {
        private long turns;

        @Override
        public void define(JobBuilder job) {
          job.mapper(Misbehaving.class).reducer(Sum.class);
        }

        @Override
        public void map(Long offset, String line, Context<String, Long> context) {
          switch (context.parameters().get("how")) {
            case "throw" -> throw new IllegalStateException("not this line: " + line);
            case "exit" -> System.exit(0);
            case "loop" -> {
              while (turns >= 0) {
                turns = (turns + 1) % 1000;
              }
            }
            case "print" -> {
              while (turns >= 0) {
                System.out.println("again and again and again and again");
              }
            }
            case "tell" -> System.out.print("\\033[2J" + line + "\\r\\n");
            case "eat" -> {
              List<long[]> eaten = new ArrayList<>();
              while (turns >= 0) {
                eaten.add(new long[1 << 17]);
              }
            }
            default -> context.emit(line, 1L);
          }
        }
      }
      """;

  /** Counts records and chunks; waits at the record "last" until the file {@code gate} exists. */
  static final String GATED =
      """
      import dev.troupe.mapreduce.api.*;
      import dev.troupe.mapreduce.jobs.Sum;
      import java.io.File;

      public class Gated implements Job, Mapper<Long, byte[], String, Long> {
        @Override
        public void define(JobBuilder job) {
          job.input(InputKind.RECORDS).mapper(Gated.class).reducer(Sum.class).reducers(1);
        }

        @Override
        public void map(Long number, byte[] record, Context<String, Long> context)
            throws Exception {
          String text = new String(record, "UTF-8").strip();
          while (text.equals("last") && !new File(context.parameters().get("gate")).exists()) {
            context.alive();
            Thread.sleep(20);
          }
          context.emit(text, 1L);
          if (number == 0) {
            context.emit("chunks", 1L);
          }
        }
      }
      """;

  private UserJobs() {}

  public static Path compile(Path folder, String name, String source) throws IOException {
    Path file = Files.writeString(folder.resolve(name + ".java"), source);
    Path classes = Files.createDirectories(folder.resolve("classes"));
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                QuickStart.classPath(),
                "-d",
                classes.toString(),
                file.toString());
    assertThat(status).isZero();
    Path jar = folder.resolve(name + ".jar");
    try (OutputStream out = Files.newOutputStream(jar);
        JarOutputStream packed = new JarOutputStream(out)) {
      packed.putNextEntry(new JarEntry(name + ".class"));
      Files.copy(classes.resolve(name + ".class"), packed);
      packed.closeEntry();
    }
    return jar;
  }
}
