package dev.troupe.mapreduce.task.child;

import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the JIT compiler from making one method of a mapper, the sorter and a combiner. It would
 * compile all of that again whenever a rare branch is first taken, which doubles its work in a new
 * JVM.
 */
final class CompilerHints {

  /**
   * Each job brings new classes, so the compiler does the loops that call them again. These limits
   * halve that work, which is else up to half of a pipeline's processor time in this JVM.
   */
  private static final List<String> LESS_INLINING =
      List.of("-XX:FreqInlineSize=120", "-XX:InlineSmallCode=800");

  static final List<String> NOT_INLINED =
      Stream.of(
              "MapOutput::emitAsBytes",
              "ReduceRun$Emitter::emit",
              "CombinerCalls::combine",
              "rows.RowReader::next",
              "rows.RowReader::takeRow",
              "rows.RecordRowReader::findNext",
              "table.BinaryRows::next",
              "batch.RecordBatch::begin",
              "batch.ComponentColumn::fill",
              "batch.ColumnVector::make",
              "batch.DictionaryFilter::stays",
              "generated.RecordCode$Lazy::count",
              "type.RecordCodec::writeEach",
              "type.RecordCodec::readEach",
              "output.TableWriter::write",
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
              "sort.CombiningBuffer::makeSpace",
              "sort.KeyIndex::sort",
              "sort.RadixSort::sort",
              "sort.Merge::nextKey",
              "sort.Merge::leaveWinner",
              "sort.SegmentWriter::endBlock",
              "sort.SegmentReader::readBlock")
          .map("dev.troupe.mapreduce.task."::concat)
          .toList();

  /** In the module of Parquet, which a node may lack. */
  static final List<String> NOT_INLINED_OF_PARQUET =
      Stream.of(
              "LeafReader::decode",
              "LeafReader::nextPage",
              "LeafWriter::endPage",
              "ParquetWriter::beginGroup",
              "ParquetWriter::endFullPages",
              "ParquetWriter::endGroup")
          .map("dev.troupe.mapreduce.formats.parquet."::concat)
          .toList();

  private CompilerHints() {}

  static List<String> options() {
    Stream<String> methods = Stream.concat(NOT_INLINED.stream(), NOT_INLINED_OF_PARQUET.stream());
    Stream<String> commands = Stream.concat(Stream.of("quiet"), methods.map("dontinline,"::concat));
    return Stream.concat(LESS_INLINING.stream(), commands.map("-XX:CompileCommand="::concat))
        .toList();
  }
}
