package dev.troupe.app.preview;

import dev.troupe.mapreduce.task.files.FileTree;
import java.util.List;

/** The messages between a node and a {@link ReaderMain}, which asks one thing at a time. */
final class ReaderProtocol {
  /** The most entries in one answer. */
  static final int PAGE = 1_000;

  /** The most bytes in one answer. */
  static final int PIECE = 1 << 20;

  private ReaderProtocol() {}

  /** The node's first message. */
  record Order(String path, boolean isFolder, String version) {}

  enum Kind {
    STAT,
    LIST,
    READ,
    /** The last message; its text is the page's JSON. */
    SHOW,
    /** The last message; its text says why there is nothing to show. */
    FAIL
  }

  /**
   * A message of the reader.
   *
   * @param text a path, unless the kind says otherwise
   * @param after the name behind which a listing goes on
   */
  record Request(Kind kind, String text, String after, long fileId, long offset, int length) {
    static Request of(Kind kind, String text) {
      return new Request(kind, text, "", 0, 0, 0);
    }
  }

  /** The node's answer, whose refusal is empty if it has done what was asked. */
  record Answer(String refusal, List<FileTree.Entry> entries, byte[] bytes) {
    static Answer of(List<FileTree.Entry> entries) {
      return new Answer("", entries, new byte[0]);
    }
  }
}
