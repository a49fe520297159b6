package dev.troupe.mapreduce.streaming;

import static dev.troupe.mapreduce.streaming.StreamingJob.COMBINER;
import static dev.troupe.mapreduce.streaming.StreamingJob.MAPPER;
import static dev.troupe.mapreduce.streaming.StreamingJob.PARTITIONER;
import static dev.troupe.mapreduce.streaming.StreamingJob.REDUCER;
import static dev.troupe.mapreduce.streaming.StreamingJob.REDUCES;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs of sh and awk in this thread. Texts have one character for each byte. */
@Tag("slow")
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
class StreamingJobTest {
  private static final String WORDS = "awk '{ for (i = 1; i <= NF; i++) print $i \"\\t1\" }'";
  private static final String SUM =
      "awk -F'\\t' 'NR > 1 && $1 != k { print k \"\\t\" n; n = 0 } { k = $1; n += $2 }"
          + " END { print k \"\\t\" n }'";

  /** More than all pipes and queues hold. */
  private static final String MUCH = ("x".repeat(99) + "\n").repeat(30_000);

  @TempDir Path folder;
  private int jobs;
  private Map<String, Long> counters;

  private JobSpec describe(String... settings) {
    Map<String, String> parameters = new HashMap<>();
    for (int i = 0; i < settings.length; i += 2) {
      parameters.put(settings[i], settings[i + 1]);
    }
    List<String> inputs = List.of(folder.resolve("in").toString());
    String output = folder.resolve("out-" + jobs++).toString();
    return JobBuilder.describe(new StreamingJob(), inputs, output, parameters, Optional.empty());
  }

  /** The output files, in their order. */
  private List<String> run(String input, String... settings) throws IOException, TaskFailure {
    Files.writeString(
        Files.createDirectories(folder.resolve("in")).resolve("a"), input, ISO_8859_1);
    JobSpec job = describe(settings);
    counters = LocalRunner.run(job, getClass().getClassLoader());
    List<String> parts = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of(job.outputFolder()))) {
      for (Path file : files.sorted().toList()) {
        parts.add(Files.readString(file, ISO_8859_1));
      }
    }
    return parts;
  }

  private Fault fault(String input, String... settings) {
    return catchThrowableOfType(TaskFailure.class, () -> run(input, settings)).fault();
  }

  @Test
  void countsWordsInOneFileByDefault() throws Exception {
    assertThat(run("to be or\nnot to be", MAPPER, WORDS, REDUCER, SUM))
        .containsExactly("be\t2\nnot\t1\nor\t1\nto\t2\n");
  }

  @Test
  void aCombinerShrinksTheOutputAlsoWhenItRunsSeveralTimes() throws Exception {
    String text =
        IntStream.range(0, 210_000).mapToObj(i -> "w" + i + " a\n").collect(Collectors.joining());
    List<String> plain =
        List.of(
            IntStream.range(0, 210_000)
                .mapToObj(i -> "w" + i + "\t1\n")
                .sorted()
                .collect(Collectors.joining("", "a\t210000\n", "")));
    assertThat(run(text, MAPPER, WORDS, COMBINER, SUM, REDUCER, SUM).equals(plain)).isTrue();
    assertThat(counters)
        .containsEntry(Counters.COMBINE_INPUT_RECORDS, 420_000L)
        .containsEntry(Counters.COMBINE_OUTPUT_RECORDS, 210_002L);
  }

  @Test
  void bytesPassUnchangedAndALineWithoutValueGetsATab() throws Exception {
    String input = "x\n\377\376\tv\0\tw\r\ncaf\351\r\n\nb\t2\nb\t1";
    String sorted = "\t\nb\t2\nb\t1\ncaf\351\t\nx\t\n\377\376\tv\0\tw\n";
    assertThat(run(input, MAPPER, "cat", REDUCER, "cat")).containsExactly(sorted);
    assertThat(run(input, MAPPER, "cat")).containsExactly(sorted);
  }

  @ParameterizedTest
  @CsvSource({"stream.reducer,NONE", "mapred.reduce.tasks,0", "job.reducers,0"})
  void aMapOnlyJobKeepsTheOrder(String name, String value) throws Exception {
    assertThat(run("b\t1\na\n", MAPPER, "cat", name, value)).containsExactly("b\t1\na\t\n");
  }

  /** The hashes of a, b and c are 97, 98 and 99. */
  @Test
  void keyFieldsPartitionAndOrderAsInHadoop() throws Exception {
    assertThat(
            run(
                "a.9.x\nb.1.y\na.10.z\nb.-2.w\nc.3.v\n",
                MAPPER,
                "cat",
                REDUCER,
                "cat",
                REDUCES,
                "2",
                PARTITIONER,
                "org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner",
                "stream.map.output.field.separator",
                ".",
                "stream.num.map.output.key.fields",
                "2",
                "map.output.key.field.separator",
                ".",
                "mapred.text.key.partitioner.options",
                "-k1,1",
                StreamSettings.COMPARATOR,
                "org.apache.hadoop.mapreduce.lib.partition.KeyFieldBasedComparator",
                StreamSettings.COMPARATOR_OPTIONS,
                "-k1,1 -k2,2nr"))
        .containsExactly("b.1\ty\nb.-2\tw\n", "a.10\tz\na.9\tx\nc.3\tv\n");
  }

  @Test
  void whatAReducerPrintsForAnEmptyPartitionIsNoOutput() throws Exception {
    assertThat(run("a\n", MAPPER, "cat", REDUCER, "awk 'END { print NR }'", REDUCES, "2"))
        .containsExactly("1\t\n", "");
  }

  @Test
  void separatorsOfInputAndOutputCanBeChosen() throws Exception {
    assertThat(
            run(
                "a\nb\n",
                MAPPER,
                "cat",
                REDUCER,
                "tr = -",
                "stream.map.input.ignoreKey",
                "false",
                "stream.reduce.input.field.separator",
                "==",
                "stream.reduce.output.field.separator",
                "--",
                "mapreduce.output.textoutputformat.separator",
                ","))
        .containsExactly("0,a\n2,b\n");
  }

  @Test
  void aggregateAppliesTheFunctionThatAKeyNames() throws Exception {
    String pairs =
        Stream.of("LongValueSum:a", "LongValueMax:b", "DoubleValueSum:c", "UniqValueCount:d")
            .map(key -> key + "\t10\n" + key + "\t9\n" + key + "\t10\n")
            .collect(Collectors.joining("", "StringValueMax:e\t10\nStringValueMax:e\t9\n", ""));
    assertThat(run(pairs, MAPPER, "cat", REDUCER, "aggregate"))
        .containsExactly("c\t29.0\nb\t10\na\t29\ne\t9\nd\t2\n");
    assertThat(fault("Sum:a\t1\n", MAPPER, "cat", REDUCER, "aggregate").text())
        .contains("LongValueSum", "Sum:a");
  }

  @Test
  void aShippedScriptSeesItsFilesAndHadoopsVariablesAndCounts() throws Exception {
    Path script =
        Files.writeString(
            folder.resolve("m.sh"),
            """
            #!/bin/sh
            echo reporter:counter:g,files,1 >&2; echo reporter:status:busy >&2
            echo "${map_input_file##*/} $(cat) $(cat list) $my_name $OWN $mapreduce_task_ismap"
            echo "$mapred_task_id" | cut -d_ -f1,4-
            """);
    Files.writeString(Files.createDirectories(folder.resolve("in")).resolve("b"), "two\n");
    List<String> parts =
        run(
            "one\n",
            MAPPER,
            "/where/it/was/m.sh",
            "job.file.m.sh",
            script.toString(),
            "job.file.list",
            Files.writeString(folder.resolve("other"), "side").toString(),
            "my.name",
            "n",
            StreamingJob.VARIABLE + "OWN",
            "o p");
    assertThat(parts.get(0).lines())
        .contains("a one side n o p true\t", "b two side n o p true\t", "attempt_m_000000_0\t");
    assertThat(counters).containsEntry("g.files", 2L);
  }

  @Test
  void aProgramMayPrintMuchBeforeItReads() throws Exception {
    String mapper = "sh -c 'yes abcdefghi | head -n 300000; wc -l'";
    assertThat(run(MUCH, MAPPER, mapper, REDUCER, "NONE").get(0))
        .hasLineCount(300_001)
        .endsWith("30000\t\n");
  }

  @Test
  void theExitStatusDecidesWhetherOrNotTheProgramHasReadAll() throws Exception {
    assertThat(run(MUCH, MAPPER, "head -n 1").get(0)).hasSize(101);
    for (String input : List.of("a\n", MUCH)) {
      Fault fault = fault(input, MAPPER, "cat", REDUCER, "sh -c 'echo why >&2; exit 3'");
      assertThat(fault.text()).startsWith("the reducer `sh -c").contains("status 3");
      assertThat(fault.trace()).isEqualTo("why");
    }
    assertThat(run("a\n", MAPPER, "grep b", "stream.non.zero.exit.is.failure", "false"))
        .containsExactly("");
    assertThat(fault("a\n", MAPPER, "./missing.py").text()).contains("missing.py", "--file");
  }

  @Test
  void aProgramThatPrintsWithoutEndIsEnded() throws Exception {
    Fault lines =
        fault(
            "a\n",
            MAPPER,
            "sh -c 'echo $$ > $0; exec yes' " + folder.resolve("pid"),
            StreamSettings.MAX_GROWTH,
            "100000");
    assertThat(lines.text()).contains("100,000 bytes more", StreamSettings.MAX_GROWTH);
    ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
        .ifPresent(process -> process.onExit().join());
    assertThat(fault("a\n", MAPPER, "cat /dev/zero", "record.max-bytes", "100000").text())
        .contains("a line of more than 100,000 bytes");
  }

  @Test
  void aFailedTaskEndsAProgramThatWouldGoOnSilently() throws Exception {
    String mapper = "sh -c 'echo $$ > $0; echo too much; exec sleep 1000' " + folder.resolve("pid");
    assertThat(fault("a\n", MAPPER, mapper, StreamSettings.MAX_GROWTH, "1").kind())
        .isEqualTo(Fault.Kind.TOO_MUCH_OUTPUT);
    ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
        .ifPresent(process -> process.onExit().join());
  }

  @Test
  void hadoopsPropertiesDescribeTheJob() {
    assertThat(describe(MAPPER, "cat").silence()).isEqualTo(Duration.ofMinutes(10));
    JobSpec job =
        describe(
            MAPPER,
            "cat",
            "mapred.job.name",
            "mine",
            StreamSettings.TIMEOUT,
            "1500",
            StreamSettings.COMPRESS,
            "true");
    assertThat(job.name()).isEqualTo("mine");
    assertThat(job.silence()).isEqualTo(Duration.ofSeconds(2));
    assertThat(job.parameters())
        .containsEntry("output.compression", "gzip")
        .containsEntry("job.needs-format", "3");
  }

  @ParameterizedTest
  @CsvSource({
    "stream.reducer,' ',empty command",
    "stream.reducer,org.apache.hadoop.mapred.lib.LongSumReducer,class of Hadoop",
    "mapreduce.job.partitioner.class,my.Own,my.Own",
    "mapred.output.key.comparator.class,my.Own,my.Own",
    "textinputformat.record.delimiter,;,a record is a line",
    "stream.map.output,typedbytes,can only be text",
    "stream.map.output.field.separator,'',must not be empty",
    "stream.non.zero.exit.is.failure,no,true or false",
    "mapreduce.job.reduces,-1,must be from 0",
    "job.skip-bad-records,true,which line"
  })
  void whatCannotRunIsRefusedAtOnce(String name, String value, String message) {
    assertThatThrownBy(() -> describe(MAPPER, "cat", name, value))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining(message);
  }
}
