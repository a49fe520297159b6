package dev.troupe.mapreduce.task.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.JobClassLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import java.io.File;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One value in each line. */
class JsonLinesTest {

  private final JobSpec job = ReadFile.job(InputKind.JSON_LINES);
  private final Random random = new Random(3);

  private String any(String... choice) {
    return choice[random.nextInt(choice.length)];
  }

  private String anyJson(int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(3)) {
      case 0 -> any("1", "-2.50", "null", "true", "NaN", "\"é😀\\n\\\"\u2028\"", "[]", "{}");
      case 1 -> "[" + anyJson(depth - 1) + "," + anyJson(depth - 1) + "]";
      default -> "{\"b\":" + anyJson(depth - 1) + ",\"a\":" + anyJson(depth - 1) + "}";
    };
  }

  @Test
  void valuesAreThoseWrittenForEverySplitSize() {
    for (int round = 0; round < 40; round++) {
      List<String> wanted = Stream.generate(() -> anyJson(2)).limit(random.nextInt(5)).toList();
      StringBuilder text = new StringBuilder("\ufeff");
      wanted.forEach(
          json -> text.append("[" + json + "]").append(any("\n", "\r\n", "\r", "\n \n\ufeff")));
      byte[] file = text.toString().getBytes(Charset.forName(any("UTF-8", "UTF-16LE")));
      for (int splitBytes = 1; splitBytes <= file.length; splitBytes++) {
        assertThat(ReadFile.of(JsonValue.class, job, file, splitBytes).values())
            .extracting(line -> line.get(0).toString())
            .isEqualTo(wanted);
      }
    }
  }

  @Test
  void aBadLineIsRefusedWithItsPlaceOrSkipped() {
    JobSpec skips = ReadFile.job(InputKind.JSON_LINES, "job.skip-bad-records=true");
    for (String bad :
        List.of(
            "{",
            "[1,",
            "{\"a\":1,}",
            "{} {}",
            "{},",
            "[1}",
            "{'a':1}",
            "/**/1",
            "1e99999999999",
            "[".repeat(100_000))) {
      byte[] file = ("1\n\n" + bad + "\n2\n").getBytes(UTF_8);
      assertThatThrownBy(() -> ReadFile.of(JsonValue.class, job, file, file.length))
          .hasMessageStartingWith("/f, at byte 3, line 3: this line is no JSON: ")
          .hasMessageContaining("job.skip-bad-records")
          .hasMessageNotContaining("Feature");
      ReadFile<JsonValue> read = ReadFile.of(JsonValue.class, skips, file, file.length);
      assertThat(read.values()).extracting(JsonValue::asLong).containsExactly(1L, 2L);
      assertThat(read.bad().skipped()).isEqualTo(1);
    }
  }

  @Test
  void aJobsOwnJacksonDoesNotReadTheInput(@TempDir Path folder) throws Exception {
    Path source =
        Files.writeString(
            folder.resolve("JsonFactory.java"),
            """
            package com.fasterxml.jackson.core;
            import dev.troupe.mapreduce.api.*;
            public class JsonFactory implements Job, Mapper<Long, JsonValue, String, Nothing> {
              public void define(JobBuilder job) {
                job.input(InputKind.JSON_LINES).mapper(JsonFactory.class).mapOnly();
              }
              public void map(Long offset, JsonValue json, Context<String, Nothing> context) {
                context.emit(json.get("a").toString(), Nothing.NOTHING);
              }
            }
            """);
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String api =
        Path.of(Job.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    String classPath = api + File.pathSeparator + System.getProperty("java.class.path");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    classPath,
                    "-d",
                    classes.toString(),
                    source.toString()))
        .isZero();
    Path input = Files.writeString(folder.resolve("input"), "{\"a\": [1, 2]}");
    Path output = folder.resolve("output");
    try (JobClassLoader loader = new JobClassLoader(List.of(classes))) {
      Class<?> own = loader.loadClass("com.fasterxml.jackson.core.JsonFactory");
      Job asked = (Job) own.getConstructor().newInstance();
      LocalRunner.run(
          JobBuilder.describe(
              asked, List.of(input.toString()), output.toString(), Map.of(), Optional.empty()),
          loader);
    }
    assertThat(output.resolve("part-m-00000")).content().isEqualTo("[1,2]\n");
  }

  @Test
  void valuesAreExactAndAWrongTypeNamesItsField() {
    String line =
        "{ \"id\": 9007199254740993, \"n\": 2e3, \"price\": 0.10, \"big\": 18446744073709551616,"
            + " \"user\": {\"name\": \"Zo\\u00eb\", \"tags\": [\"a\", true]} }";
    JsonValue json = JsonValue.parse(line);
    assertThat(json).hasToString(line);
    assertThat(json.asMap().keySet()).containsExactly("id", "n", "price", "big", "user");
    assertThat(json.get("id").asLong()).isEqualTo(9007199254740993L);
    assertThat(json.get("n").asLong()).isEqualTo(2_000);
    assertThat(json.get("price").asString()).isEqualTo("0.10");
    assertThat(JsonValue.parse("0.0000001").asString()).isEqualTo("0.0000001");
    assertThat(JsonValue.parse("1e999999999").asString()).isEqualTo("1E+999999999");
    assertThat(json.get("price").asDouble()).isEqualTo(0.1);
    assertThat(json.get("user").get("name").asString()).isEqualTo("Zoë");
    assertThat(json.get("user").get("tags").asList().get(1).asBoolean()).isTrue();
    assertThat(json.get("none").get("deeper").get(3).isNull()).isTrue();
    assertThatThrownBy(json.get("price")::asLong).hasMessage("'price' is no long, but 0.10");
    assertThatThrownBy(json.get("big")::asLong).hasMessageStartingWith("'big' is no long");
    assertThatThrownBy(json.get("age")::asString)
        .hasMessage("'age' is no string, but null or missing");
  }
}
