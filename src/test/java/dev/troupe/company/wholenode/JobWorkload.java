package dev.troupe.company.wholenode;

import static dev.troupe.company.wholenode.GfsWorkload.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Trio;
import dev.troupe.gfs.FileStatus;
import dev.troupe.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs word counts, whose outputs are its writes. */
record JobWorkload(Nodes nodes, GfsWorkload files) implements Filler {
  @Override
  public String name() {
    return "mapreduce";
  }

  @Override
  public Duration pause() {
    return Duration.ofSeconds(15);
  }

  @Override
  public void write(int number) throws Exception {
    await(files.client().writeString("/inputs/" + number, Workload.text(number)));
    nodes.troupe("mr", "wordcount", "/inputs/" + number, "/counts/" + number);
  }

  @Override
  public void check(List<Integer> acknowledged) throws Exception {
    for (int number : acknowledged) {
      checkCount("/counts/" + number, List.of(number));
    }
  }

  /** Counts the words of all files of the GFS workload, and returns their number. */
  long countAll() throws Exception {
    nodes.troupe("mr", "wordcount", GfsWorkload.TEXTS, "/counts/all");
    return checkCount("/counts/all", files.present());
  }

  private long checkCount(String output, List<Integer> texts) throws Exception {
    Map<String, Long> counts =
        texts.stream()
            .flatMap(number -> Stream.of(Workload.text(number).split(" ")))
            .collect(Collectors.groupingBy(word -> word, Collectors.counting()));
    List<String> lines = new ArrayList<>();
    for (FileStatus part : await(files.client().list(output))) {
      await(files.client().readString(part.path())).lines().forEach(lines::add);
    }
    assertThat(lines)
        .as(output)
        .containsExactlyInAnyOrderElementsOf(
            counts.entrySet().stream()
                .map(count -> count.getKey() + "\t" + count.getValue())
                .toList());
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public OptionalInt startsAt() {
    return OptionalInt.empty();
  }

  /** Each of three map tasks emits 600 MB. */
  @Override
  public void fill(int piece) throws Exception {
    for (int file : Trio.ALL) {
      await(files.client().writeString("/greedy/" + piece + "/" + file, "line\n"));
    }
    nodes.troupe(
        "mr",
        "streaming",
        "--mapper",
        "seq -f %010000.0f 60000",
        "--reducer",
        "wc -l",
        "/greedy/" + piece,
        "/greedy/output" + piece);
  }

  @Override
  public String refusal() {
    return "no room on .*mapreduce must leave";
  }

  @Override
  public void free(int pieces) {
    for (int node : Trio.ALL) {
      Path jobs = nodes.trio.data(node).resolve("mapreduce/jobs");
      Await.eventually(
          "the failed job frees its files",
          Trio.LIMIT,
          () -> {
            try (Stream<Path> left = Files.walk(jobs)) {
              return left.noneMatch(Files::isRegularFile);
            }
          });
    }
  }
}
