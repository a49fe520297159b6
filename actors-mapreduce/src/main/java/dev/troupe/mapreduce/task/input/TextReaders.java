package dev.troupe.mapreduce.task.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.input.csv.CsvCuts;
import dev.troupe.mapreduce.task.input.csv.CsvOptions;
import dev.troupe.mapreduce.task.input.csv.CsvRowReader;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.type.PairPages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Makes the readers of the kinds that are made of lines: text, CSV and JSON Lines. */
public final class TextReaders {

  private final JobSpec job;
  private final Parameters parameters;
  private final InputPiece piece;
  private final int maxRecord;
  private final BadInput bad;

  public TextReaders(JobSpec job, InputPiece piece, BadInput bad) {
    this.job = job;
    this.piece = RecordLines.isHead(piece.head()) ? new RecordLines(job).asText(piece) : piece;
    this.bad = bad;
    parameters = WrittenParts.parameters(piece.split().path(), new Parameters(job.parameters()));
    maxRecord = InputParameters.maxRecord(parameters);
  }

  public TextEncoding encoding() {
    return TextEncoding.of(piece.head(), parameters);
  }

  LineReader lines() {
    refusePairs(piece.head());
    return lines(piece, bad);
  }

  private LineReader lines(InputPiece from, BadInput counting) {
    TextEncoding encoding = TextEncoding.of(from.head(), parameters);
    boolean takesBinary =
        InputParameters.takesBinary(parameters) || WrittenParts.isPart(from.split().path());
    LineReader lines =
        new LineReader(from.in(), from.split(), encoding, maxRecord, counting, takesBinary);
    lines.refuseBinary(from.head());
    return lines;
  }

  /** Short keys and values may pass for UTF-8, and any do if bad bytes are replaced. */
  private void refusePairs(byte[] head) {
    ByteBuffer page = ByteBuffer.wrap(head);
    if (head.length < PairPages.HEADER || page.getInt(PairPages.FIRST_AT) != 0) {
      return;
    }
    int length = page.getInt(PairPages.TYPES_AT);
    if (length > 0 && length <= head.length - PairPages.HEADER) {
      String types = new String(head, PairPages.HEADER, length, UTF_8);
      if (types.contains(", ")) {
        throw bad.failure(
            0,
            "this is no text, but pairs (%s) that a job has written; a mapper reads them with InputKind.%s"
                .formatted(types, InputKind.PAIRS));
      }
    }
  }

  JsonLinesReader jsonLines() {
    return new JsonLinesReader(lines(), json(), bad);
  }

  /** The split that begins with the file has all of it. */
  JsonArrayReader jsonArray(byte[] head) throws IOException {
    return new JsonArrayReader(
        piece.in(), TextEncoding.of(head, parameters), maxRecord, json(), bad);
  }

  private Function<String, JsonValue> json() {
    return InputParameters.takesLastField(parameters)
        ? JsonValue::parse
        : JsonValue::parseUnambiguous;
  }

  PairRows pairs() {
    refusePairs(piece.head());
    return new PairRows(
        lines(InputKinds.readsFromStart(job, piece.head()) ? fromStart() : piece, bad),
        components().orElseThrow());
  }

  /** The whole file for its first split, and nothing for the others. */
  private InputPiece fromStart() {
    Split split = piece.split();
    long length = split.start() == 0 ? split.fileLength() : 0;
    return new InputPiece(FileList.whole(split.path(), length), piece.head(), piece.in());
  }

  public CsvRowReader csv() {
    CsvOptions options = CsvOptions.of(parameters);
    Split split = piece.split();
    refusePairs(piece.head());
    Optional<CsvCuts.Cut> cut = CsvCuts.startOf(job, split);
    if (cut.isPresent()) {
      Optional<CsvRowReader.Layout> layout =
          split.start() == 0 ? Optional.empty() : layoutInHead(options);
      return new CsvRowReader(lines(piece, bad), layout, options, components(), maxRecord, bad)
          .from(cut.get());
    } else if (InputKinds.readsFromStart(job, piece.head())) {
      return new CsvRowReader(
          lines(fromStart(), bad), Optional.empty(), options, components(), maxRecord, bad);
    }
    boolean hasAll = split.length() == split.fileLength();
    Optional<CsvRowReader.Layout> layout = hasAll ? Optional.empty() : layoutInHead(options);
    return new CsvRowReader(lines(piece, bad), layout, options, components(), maxRecord, bad);
  }

  private Optional<List<String>> components() {
    return InputKinds.of(job) == InputKind.TABLE
        ? Optional.of(TableParameters.components(job).orElse(List.of()))
        : Optional.empty();
  }

  /** The top of a divided file may reach beyond its first split, so all splits look here. */
  public Optional<CsvRowReader.Layout> layoutInHead(CsvOptions options) {
    byte[] head = piece.head();
    Split split = new Split(piece.split().path(), 0, head.length, head.length);
    BadInput uncounted = new BadInput(split.path(), false);
    LineReader top = lines(new InputPiece(split, head, new ByteArrayInputStream(head)), uncounted);
    BadInput counting = piece.split().start() == 0 ? bad : uncounted;
    Optional<CsvRowReader.Layout> layout =
        new CsvRowReader(top, Optional.empty(), options, components(), maxRecord, counting)
            .readLayout();
    if (head.length < piece.split().fileLength() && (layout.isEmpty() || top.ending().isEmpty())) {
      throw bad.failure(
          0,
          String.format(
              Locale.ROOT,
              "with -D %s=false, the first row must end within %,d bytes",
              CsvOptions.MULTILINE,
              head.length));
    }
    return Optional.of(layout.orElse(CsvRowReader.Layout.NO_ROWS));
  }
}
