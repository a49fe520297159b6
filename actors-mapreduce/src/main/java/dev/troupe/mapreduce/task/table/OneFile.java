package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A {@link Convert.Copy} whose rows all go to one reduce task, and so to one file. They keep their
 * order, as the values of one key arrive in the order of the input.
 */
final class OneFile implements Job, Mapper<Long, AnyRow, Nothing, byte[]> {

  private final Convert.Copy copy = new Convert.Copy();
  private final ByteSink bytes = new ByteSink(Integer.MAX_VALUE - 8);
  private List<PlainCodec> codecs;
  private boolean truncates;

  @Override
  public void define(JobBuilder job) {
    job.name("convert").input(InputKind.TABLE).mapper(OneFile.class).reducer(Write.class);
  }

  @Override
  public void begin(Context<Nothing, byte[]> context) {
    copy.prepare(context);
    codecs = codecs(context.parameters());
    truncates = ParquetValues.truncates(context.parameters());
  }

  @Override
  public void map(Long position, AnyRow row, Context<Nothing, byte[]> context) {
    Object[] values = copy.converted(row, context);
    if (values != null) {
      bytes.clear();
      for (int i = 0; i < values.length; i++) {
        // The writer cannot cut a time that has become JSON on its way.
        codecs.get(i).write(truncates ? ParquetValues.truncated(values[i]) : values[i], bytes);
      }
      context.emit(Nothing.NOTHING, bytes.toBytes());
    }
  }

  private static List<PlainCodec> codecs(Parameters parameters) {
    List<Column> columns = Convert.columns(parameters);
    List<Boolean> keepsJson = Convert.keepsJson(parameters, columns);
    return IntStream.range(0, columns.size())
        .mapToObj(i -> keepsJson.get(i) ? Column.of("", Column.Kind.UNKNOWN) : columns.get(i))
        .map(PlainCodec::new)
        .toList();
  }

  /** Emits the rows as they come. */
  static final class Write implements Reducer<Nothing, byte[], Object[], Nothing> {
    @Override
    public void reduce(Nothing key, Iterable<byte[]> rows, Context<Object[], Nothing> context) {
      List<PlainCodec> codecs = codecs(context.parameters());
      for (byte[] row : rows) {
        ByteSource source = new ByteSource(row);
        Object[] values = new Object[codecs.size()];
        Arrays.setAll(values, i -> codecs.get(i).read(source));
        context.emit(values, Nothing.NOTHING);
      }
    }
  }
}
