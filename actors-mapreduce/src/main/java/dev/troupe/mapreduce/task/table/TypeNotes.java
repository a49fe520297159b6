package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.Optional;

/**
 * Gathers what other programs have noted in some files of a table about their types, such as a time
 * zone or an index, so that the files which are written for them say the same.
 */
public interface TypeNotes {
  /** The name of the side file from which a job's writer takes the {@link #text}. */
  String SIDE_FILE = "type-notes";

  /**
   * Throws an {@link InvalidJobException} if the file's notes cannot be kept, or contradict those
   * of another file.
   */
  void add(String file, FileFacts facts);

  /** Empty if no file has such notes. */
  Optional<String> text();
}
