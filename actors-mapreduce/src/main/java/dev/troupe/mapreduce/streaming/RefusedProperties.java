package dev.troupe.mapreduce.streaming;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the properties that change a result in Hadoop, and that Troupe cannot honour. */
final class RefusedProperties {

  /**
   * Properties with one reason.
   *
   * @param harmless matches the values that ask for what Troupe does anyway
   */
  private record Group(String reason, String harmless, List<String> names) {
    Group(String reason, String harmless, String... names) {
      this(reason, harmless, List.of(names));
    }
  }

  private static final String ONLY_EMPTY = "";

  private static final List<Group> GROUPS =
      List.of(
          new Group("a record is a line", "\n", "textinputformat.record.delimiter"),
          new Group(
              "input.kind says how files are read",
              "(.*\\.)?TextInputFormat",
              "mapreduce.job.inputformat.class",
              "mapred.input.format.class",
              "stream.recordreader.class"),
          new Group(
              "job.split-bytes says how much a map task gets",
              ONLY_EMPTY,
              "mapreduce.input.lineinputformat.linespermap",
              "mapred.line.input.format.linespermap"),
          new Group(
              "record.max-bytes bounds a line",
              "2147483647",
              "mapreduce.input.linerecordreader.line.maxlength",
              "mapred.linerecordreader.maxlength"),
          new Group(
              "a job reads all subfolders, unless its input is a pattern of files",
              "true",
              "mapreduce.input.fileinputformat.input.dir.recursive",
              "mapred.input.dir.recursive"),
          new Group(
              "a job reads all subfolders, unless its input is a pattern of files",
              "false",
              "mapreduce.input.fileinputformat.input.dir.nonrecursive.ignore.subdirs"),
          new Group(
              "the job's paths and patterns say what it reads and writes",
              ONLY_EMPTY,
              "mapreduce.input.pathFilter.class",
              "mapred.input.pathFilter.class",
              "mapreduce.input.fileinputformat.inputdir",
              "mapred.input.dir",
              "mapreduce.output.fileoutputformat.outputdir",
              "mapred.output.dir"),
          new Group(
              "each task writes one file of lines",
              "(.*\\.)?TextOutputFormat",
              "mapreduce.job.outputformat.class",
              "mapred.output.format.class"),
          new Group(
              "each task writes one file, also an empty one",
              ONLY_EMPTY,
              "mapreduce.output.lazyoutputformat.outputformat",
              "mapreduce.multipleoutputs"),
          new Group("the output files are called part-*", "part", "mapreduce.output.basename"),
          new Group(
              "the output folder appears whole, and has no _SUCCESS",
              "false",
              "mapreduce.fileoutputcommitter.marksuccessfuljobs"),
          new Group(
              "a job fails if one of its tasks does",
              "0",
              "mapreduce.map.failures.maxpercent",
              "mapred.max.map.failures.percent",
              "mapreduce.reduce.failures.maxpercent",
              "mapred.max.reduce.failures.percent"),
          new Group(
              "a job in Java has job.skip-bad-records",
              "0",
              "mapreduce.map.skip.maxrecords",
              "mapred.skip.map.max.skip.records",
              "mapreduce.reduce.skip.maxgroups",
              "mapred.skip.reduce.max.skip.groups"),
          new Group(
              "a program groups its keys itself, and a job in Java has groupByFirst",
              ONLY_EMPTY,
              "mapreduce.job.output.group.comparator.class",
              "mapred.output.value.groupfn.class",
              "mapreduce.job.combiner.group.comparator.class"),
          new Group(
              "the command or the job's class names mapper, combiner and reducer",
              ONLY_EMPTY,
              "mapreduce.job.map.class",
              "mapred.mapper.class",
              "mapreduce.job.combine.class",
              "mapred.combiner.class",
              "mapreduce.job.reduce.class",
              "mapred.reducer.class",
              "stream.map.streamprocessor",
              "stream.combine.streamprocessor",
              "stream.reduce.streamprocessor"),
          new Group(
              "a program's keys and values are text",
              "(.*\\.)?Text",
              "mapreduce.map.output.key.class",
              "mapred.mapoutput.key.class",
              "mapreduce.job.output.key.class",
              "mapred.output.key.class"),
          new Group(
              "--file ships a file or a folder, and --lib a jar",
              ONLY_EMPTY,
              "mapreduce.job.cache.files",
              "mapred.cache.files",
              "mapreduce.job.cache.archives",
              "mapred.cache.archives",
              "tmpfiles",
              "tmparchives",
              "tmpjars"),
          new Group(
              "--env sets a variable for programs",
              ONLY_EMPTY,
              "mapreduce.map.env",
              "mapreduce.reduce.env",
              "mapred.child.env",
              "mapred.map.child.env",
              "mapred.reduce.child.env",
              "stream.addenvironment"));

  private RefusedProperties() {}

  static Stream<String> names() {
    return GROUPS.stream().flatMap(group -> group.names().stream());
  }

  static void check(Map<String, String> parameters) {
    for (Group group : GROUPS) {
      for (String name : group.names()) {
        String value = parameters.get(name);
        if (value != null && !value.matches("(?i)" + group.harmless())) {
          throw new IllegalArgumentException(name + " cannot be set: " + group.reason());
        }
      }
    }
  }
}
