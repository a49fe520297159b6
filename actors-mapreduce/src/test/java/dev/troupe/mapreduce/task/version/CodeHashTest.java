package dev.troupe.mapreduce.task.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CodeHashTest {
  private static final Map<String, String> FILES =
      Map.of(
          "App.java",
          """
          package com.example;
          public class App {
            int elsewhere = 10;
            record Row(long a, long b) {}
            static class Helper { static int rate() { return 20; } }
            static class Plugin { int rate = 30; }
            static class Task {
              java.util.List<Row> rows;
              Object run() throws Exception { /* remark */
                getClass().getResource("rates.csv");
                Class.forName("com.example.App$Plugin");
                return Helper.rate() + org.library.Tax.rate();
              }
            }
          }
          """,
          "Tax.java",
          """
          package org.library;
          public class Tax { public static int rate() { return Inner.rate(); } }
          class Inner { static int rate() { return 40; } }
          """,
          "app/com/example/rates.csv",
          "eur,50");

  @TempDir static Path top;
  private static String unchanged;

  @BeforeAll
  static void hashUnchanged() throws IOException {
    unchanged = hashWith("nothing", "");
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private static String hashWith(String text, String replacement) throws IOException {
    Path folder = Files.createTempDirectory(top, "version");
    Files.createDirectories(folder.resolve("app/com/example"));
    for (var file : FILES.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue().replace(text, replacement));
    }
    Path jar = folder.resolve("library.jar");
    run(
        "javac",
        "-proc:none",
        "-cp",
        folder + "/app",
        "-d",
        folder + "/library",
        folder + "/Tax.java");
    run("jar", "cf", jar.toString(), "-C", folder + "/library", ".");
    run("javac", "-proc:none", "-cp", jar.toString(), "-d", folder + "/app", folder + "/App.java");
    URL[] places = {folder.resolve("app").toUri().toURL(), jar.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(places, null)) {
      return CodeHash.of(List.of("com.example.App$Task"), loader);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "10, 11, true",
    "remark, 'two\nlines', true",
    "20, 21, false",
    "30, 31, false",
    "40, 41, false",
    "50, 51, false",
    "'long a, long b', 'long b, long a', false"
  })
  void changesOnlyWithWhatATaskMayUse(String text, String replacement, boolean same)
      throws IOException {
    assertThat(hashWith(text, replacement).equals(unchanged)).isEqualTo(same);
  }
}
