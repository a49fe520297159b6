package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.apache.commons.io.function.Uncheck;

/** Writes an input as other engines leave it: nested, partly packed, with hidden files. */
final class FolderInput {

  private static final int FILES_IN_A_FOLDER = 7;
  private static final int WORDS_OF_A_SMALL_FILE = 30;

  private FolderInput() {}

  /**
   * Writes the files.
   *
   * @param plain gets the same texts in the same order, as plain files side by side
   * @param words how many the one large file has at most
   */
  static void write(
      String input, String plain, int files, int words, FileStore store, RandomGenerator random) {
    int large = random.nextInt(files);
    for (int i = 0; i < files; i++) {
      byte[] text =
          PlannedJob.text(i == large ? words : WORDS_OF_A_SMALL_FILE, 0, random).getBytes(UTF_8);
      String name = String.format(Locale.ROOT, "/part-%02d", i);
      store.put(plain + name, text);
      store.put(
          input + "/day=" + i / FILES_IN_A_FOLDER + name,
          random.nextBoolean() ? Uncheck.apply(OutputPacking.GZIP::pack, text) : text);
    }
    store.put(input + "/_SUCCESS", "done".getBytes(UTF_8));
    store.put(input + "/day=0/.part-00.crc", "crc".getBytes(UTF_8));
  }
}
