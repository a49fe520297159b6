package dev.troupe.mapreduce.task.child;

import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the JIT compiler from making one method of a mapper, the sorter and a combiner. It would
 * compile all of that again whenever a rare branch is first taken, which doubles its work in a new
 * JVM. The job's own code is compiled as anywhere else.
 */
final class CompilerHints {

  static final List<String> NOT_INLINED =
      Stream.of(
              "MapOutput::emitAsBytes",
              "ReduceRun$Emitter::emit",
              "CombinerCalls::combine",
              "rows.RowReader::next",
              "input.LineReader::next",
              "input.LineScanner::fill",
              "input.LineScanner::skipLine",
              "sort.PairSorter::addByHash",
              "sort.PairSorter::storeBatch",
              "sort.PairSorter::storeLast",
              "sort.RepeatCounts::addLongerAscii",
              "sort.RepeatCounts::countWaiting",
              "sort.RepeatCounts::countAnew",
              "sort.CombiningBuffer::addGroup",
              "sort.CombiningBuffer::makeRoom",
              "sort.KeyIndex::sort",
              "sort.RadixSort::sort",
              "sort.Merge::nextKey",
              "sort.Merge::leaveWinner",
              "sort.SegmentWriter::endBlock",
              "sort.SegmentReader::readBlock")
          .map("dev.troupe.mapreduce.task."::concat)
          .toList();

  private CompilerHints() {}

  static List<String> options() {
    return Stream.concat(Stream.of("quiet"), NOT_INLINED.stream().map("dontinline,"::concat))
        .map("-XX:CompileCommand="::concat)
        .toList();
  }
}
