package dev.troupe.app.preview;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules that tell tables and texts from other files, by their names and first bytes. */
final class PreviewRules {
  private static final Pattern TABLE =
      Pattern.compile(
          "(?is).*\\.(parquet|avro|(csv|tsv|json|jsonl|ndjson)(\\.(gz|zst|bz2|lz4|snappy))?)");

  /** Jobs pass over these too. */
  private static final Pattern HIDDEN = Pattern.compile("(?s)\\..*|_[^=]*");

  private static final Pattern PARTITION = Pattern.compile("(?sU)[\\w%. -]+=.*");
  private static final Pattern PART = Pattern.compile("part-[\\w-]+");

  private PreviewRules() {}

  static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  static boolean isNameOfTable(String path) {
    return TABLE.matcher(name(path)).matches();
  }

  /** Whether a folder without a log has only files of tables, or folders such as {@code day=1}. */
  static boolean isTable(List<FileStatus> entries) {
    List<FileStatus> visible = visible(entries);
    return !visible.isEmpty()
        && visible.stream()
            .allMatch(
                entry ->
                    entry.kind() == FileKind.FOLDER
                        ? PARTITION.matcher(name(entry.path())).matches()
                        : isNameOfTable(entry.path()));
  }

  /** The files that have bytes, if the folder is a job's output of text. */
  static List<FileStatus> parts(List<FileStatus> entries) {
    List<FileStatus> visible = visible(entries);
    return visible.stream().allMatch(entry -> PART.matcher(name(entry.path())).matches())
        ? visible.stream().filter(it -> it.kind() == FileKind.PLAIN && it.length() > 0).toList()
        : List.of();
  }

  private static List<FileStatus> visible(List<FileStatus> entries) {
    return entries.stream().filter(entry -> !HIDDEN.matcher(name(entry.path())).matches()).toList();
  }

  /**
   * The text that a file begins with; empty if it has a zero, as no text does.
   *
   * @param whole false if the file goes on, perhaps within a letter
   */
  static Optional<String> text(byte[] bytes, boolean whole) {
    int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    CharBuffer chars = CharBuffer.allocate(bytes.length);
    (mark == 0xFEFF || mark == 0xFFFE ? UTF_16 : UTF_8)
        .newDecoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .decode(ByteBuffer.wrap(bytes), chars, whole);
    return Optional.of(chars.flip().toString()).filter(text -> text.indexOf('\0') < 0);
  }
}
