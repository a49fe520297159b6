package dev.troupe.frangipani.layout;

import java.io.EOFException;
import java.io.IOException;
import java.time.DateTimeException;

/** A block in the cache. */
public sealed interface Content permits Metadata, Page, Content.Damaged {
  /** Petal has no good copy, or the bytes make no sense. */
  record Damaged(String why) implements Content {
    @Override
    public int weight() {
      return 0;
    }
  }

  /** About its bytes of the heap. */
  int weight();

  /** Of what Petal has answered. */
  static Content of(long block, byte[] bytes) {
    if (bytes == null) {
      return new Damaged("every copy fails its checksum");
    }
    try {
      return Layout.regionOf(block) == Layout.Region.DATA
          ? new Page(bytes)
          : Metadata.decode(block, bytes);
    } catch (IOException | DateTimeException | ArithmeticException e) {
      return new Damaged(e instanceof EOFException ? "it ends too early" : e.getMessage());
    }
  }
}
