package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.output.TableWriter;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.rows.RowReader;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Runs the readers, mappers and writers of {@link Convert} on bytes, without the cost of jobs. */
record MemoryConversion(Path sideFiles) {

  /** A file, with the name that a job would give it. */
  record File(String name, byte[] bytes) implements RandomInput {
    @Override
    public long length() {
      return bytes.length;
    }

    @Override
    public void read(long offset, byte[] into, int at, int count) {
      System.arraycopy(bytes, (int) offset, into, at, count);
    }
  }

  private record Task<K, V>(Parameters parameters, BiConsumer<K, V> out) implements Context<K, V> {
    @Override
    public void emit(K key, V value) {
      out.accept(key, value);
    }

    @Override
    public void count(String counter, long amount) {}

    @Override
    public String file() {
      return "/in";
    }

    @Override
    public void alive() {}
  }

  /** Converts a file; with a model, as {@code --like} does. */
  File convert(File input, Map<String, String> given, Optional<List<Column>> model)
      throws IOException {
    Map<String, String> all = new HashMap<>(given);
    String kind = OutputKinds.table(new Parameters(given)).orElseThrow().name();
    all.put(Convert.KIND, kind);
    if (kind.equals("PARQUET")) {
      all.put(ConvertRules.STORES_TYPES, "true");
    }
    if (model.isPresent()) {
      all.put(Convert.LIKE, "/model");
      save(FoundColumns.OF_MODEL, ColumnLists.text(model.get()), all);
    }
    Parameters finding = new Parameters(all);
    List<String> found = new ArrayList<>();
    Convert.FindColumns finder = new Convert.FindColumns();
    Context<Nothing, String> ofFinder = new Task<>(finding, (key, text) -> found.add(text));
    finder.begin(ofFinder);
    read(input, all, (position, row) -> finder.map(position, row, ofFinder));
    finder.end(ofFinder);

    Convert.MergeColumns merger = new Convert.MergeColumns();
    Context<String, Nothing> ofMerger = new Task<>(finding, (text, none) -> found.set(0, text));
    merger.begin(ofMerger);
    merger.reduce(Nothing.NOTHING, found, ofMerger);
    merger.end(ofMerger);
    save(FoundColumns.OF_OUTPUT, found.get(0), all);

    List<Object[]> rows = new ArrayList<>();
    Convert.Copy copy = new Convert.Copy();
    Context<Object[], Nothing> ofCopy =
        new Task<>(new Parameters(all), (row, none) -> rows.add(row));
    copy.begin(ofCopy);
    read(input, all, (position, row) -> copy.map(position, row, ofCopy));
    return write(FoundColumns.of(new Parameters(all)).row().children(), rows, given);
  }

  File write(List<Column> columns, List<Object[]> rows, Map<String, String> given)
      throws IOException {
    Map<String, String> all = new HashMap<>(given);
    save(FoundColumns.OF_OUTPUT, ColumnLists.text(columns), all);
    JobSpec job = job(all);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    TableWriter writer =
        new TableWriter(job, new OutputColumns(job, null, null), () -> out, sideFiles, null);
    rows.forEach(row -> writer.write(row, Nothing.NOTHING));
    writer.close();
    return new File("/part-m-00000" + OutputPacking.suffix(job), out.toByteArray());
  }

  static void read(File file, Map<String, String> parameters, BiConsumer<Long, AnyRow> each)
      throws IOException {
    BadInput bad = new BadInput(file.name(), false);
    Rows rows = TableInput.whole(job(parameters), file.name(), file, bad);
    try (RowReader reader =
        RowReader.of(AnyRow.class, rows, file.name(), new Parameters(parameters), bad)) {
      while (reader.next()) {
        each.accept(reader.key(), (AnyRow) reader.value());
      }
    }
  }

  private static JobSpec job(Map<String, String> parameters) {
    return JobBuilder.describe(
        new Convert.Copy(), List.of("/in"), "/out", parameters, Optional.empty());
  }

  private void save(String name, String text, Map<String, String> parameters) throws IOException {
    parameters.put(SideFiles.PREFIX + name, "/" + name);
    parameters.put("job.files-folder", sideFiles.toString());
    Files.writeString(sideFiles.resolve(name), text);
  }
}
