package dev.troupe.bench.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.drawn.Draw.Group;
import dev.troupe.bench.launch.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrawTest {
  private static final int SEEDS = Integer.getInteger("drawn.seeds", 1);

  @Test
  void theSeedAndTheNumberAloneDecideAWork() throws IOException {
    Draw draw = new Draw(7, 1);
    draw.work(4);

    assertThat(draw.work(5).duckDb())
        .isEqualTo(new Draw(7, 1).work(5).duckDb())
        .isNotEqualTo(new Draw(8, 1).work(5).duckDb());
  }

  @Test
  void eachFortyWorksHaveTheSameGroups() {
    List<Group> groups = IntStream.rangeClosed(41, 80).mapToObj(new Draw(7, 1)::group).toList();

    assertThat(groups).filteredOn(Group.LARGE::equals).hasSize(26);
    assertThat(groups).filteredOn(Group.SMALL::equals).hasSize(9);
  }

  @Test
  void theDrawnPipelinesCompile(@TempDir Path folder) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8"));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    for (int i = 0; i < 40 * SEEDS; i++) {
      String source = new Draw(i / 40, 1).work(1 + i % 40).files().get("Drawn.java");
      if (source != null) {
        String added =
            "import java.math.*; import java.time.*; import java.util.*; import dev.troupe.mapreduce.api.*;";
        String named = added + source.replace("class Drawn", "class Drawn" + i);
        arguments.add(Files.writeString(folder.resolve("Drawn" + i + ".java"), named).toString());
      }
    }

    Sources.run("javac", arguments);

    assertThat(folder.toFile().list((in, name) -> name.matches("Drawn\\d+\\.class")))
        .hasSize(33 * SEEDS);
  }

  @Test
  void onlyTheSumsOfRoundedColumnsMayDifferALittle() {
    Column mean = Column.of("mean", Type.DOUBLE, true).roundedIfDouble();
    Outcome outcome =
        new Outcome(Format.CSV, List.of(Column.of("n", Type.LONG, false), mean), false);
    String digest = "3,7,1000000000000,2.5";

    assertThat(outcome.difference("3,7,1000000000000,2.50000000000001", digest)).isEmpty();
    assertThat(outcome.difference("3,7,1000000000000,2.500001", digest))
        .contains("other values in mean");
    assertThat(outcome.difference("3,7,1000000000000,", digest)).contains("other values in mean");
    assertThat(outcome.difference("3,8,1000000000001,9", digest)).contains("other values in n");
    assertThat(outcome.difference("3,8,1000000000000,9", digest))
        .get()
        .asString()
        .contains("another order");
    assertThat(outcome.difference("4,7,1000000000000,2.5", digest)).contains("4 rows, not 3");
  }
}
