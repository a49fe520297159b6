package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options of {@code mr streaming}, in Troupe's spelling and in Hadoop's. */
@Tag("mapreduce")
@Tag("processes")
class StreamingCommandTest {
  @TempDir Path folder;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(folder.resolve("a"), "to be\n");
    Files.writeString(folder.resolve("b"), "or\n");
    Files.writeString(folder.resolve("c"), "not to be\n");
    Files.writeString(
        folder.resolve("m.sh"), "#!/bin/sh\ntr ' ' '\\n' | sed \"s/$/$END$my_end/\"\n");
    Files.writeString(folder.resolve("r.awk"), "!seen[$1]++ { print $1 \"\\t\" NR }\n");
  }

  /** Two spaces separate the arguments, and @ stands for the test's folder. */
  private Cli.Outcome streaming(String arguments) {
    List<String> all = new ArrayList<>(List.of("mr", "streaming", "--local"));
    all.addAll(List.of(arguments.replace("@", folder.toString()).split(" {2}")));
    return Cli.execute(all.toArray(String[]::new));
  }

  @Test
  void takesPathsAsTheOtherCommandsDo() {
    streaming("--file  @/m.sh  --mapper  m.sh  --env  END=!  --reducers  0  @/a  @/out").expect(0);

    assertThat(folder.resolve("out/part-m-00000")).hasContent("to!\t\nbe!\t\n");
  }

  @Test
  void takesHadoopsSpellings() {
    streaming(
            "-input  @/{a,b},@/c  -Dmy.end=?  -output  @/out  -file  @/m.sh  -mapper  @/m.sh"
                + "  -files  @/r.awk#first,@/a  -reducer  awk -f first  -cmdenv  END=!"
                + "  -jobconf  mapred.textoutputformat.separator=:  -numReduceTasks  1")
        .expect(0);

    assertThat(folder.resolve("out/part-r-00000")).hasContent("be!?:1\nnot!?:3\nor!?:4\nto!?:5\n");
  }

  @Test
  void saysWhatIsWrong() {
    assertThat(streaming("-mapper  cat  -input  @/a  @/b").expect(2).err()).contains("--output");
    assertThat(streaming("--mapper  sh -c 'echo oops >&2; exit 7'  @/a  @/out").expect(1).err())
        .contains("status 7", "\noops");
    assertThat(folder.resolve("out")).doesNotExist();
  }
}
