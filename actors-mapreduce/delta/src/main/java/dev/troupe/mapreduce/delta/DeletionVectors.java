package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.logged.DeletionVector;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.zip.CRC32;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** Finds, checks and decodes the bitmaps of deleted rows ("Deletion Vector Format"). */
final class DeletionVectors {
  static final String FIELD = "deletionVector";

  private static final String Z85 =
      "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#";
  private static final int LETTERS_OF_INT = 5;
  private static final int LETTERS_OF_UUID = 4 * LETTERS_OF_INT;
  private static final int PORTABLE = 1_681_511_377;

  /** A file's first byte is its version. */
  private static final int FIRST_OFFSET = 1;

  private DeletionVectors() {}

  /** Some checkpoints have a record of empty fields where a file has no vector. */
  static boolean isIn(Action file) {
    return !file.object(FIELD).textOr("storageType", "").isEmpty();
  }

  /** The vector of an {@code add} or a {@code remove}, as far as the log tells it. */
  static Optional<DeletionVector> of(String table, Action file) {
    try {
      return isIn(file) ? Optional.of(parse(table, file.object(FIELD))) : Optional.empty();
    } catch (IOException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | ArithmeticException e) {
      throw new InvalidJobException(
          "the log of %s is damaged at the deletion vector of %s: %s"
              .formatted(table, file.text("path"), e.getMessage()),
          e);
    }
  }

  private static DeletionVector parse(String table, Action vector) throws IOException {
    String text = vector.text("pathOrInlineDv");
    int bytes = Math.toIntExact(vector.number("sizeInBytes"));
    long rows = vector.number("cardinality");
    long offset = vector.has("offset") ? vector.number("offset") : FIRST_OFFSET;
    if (bytes < Integer.BYTES || offset < 0) {
      throw new IOException("its size or offset is impossible");
    }
    return switch (vector.text("storageType")) {
      case "i" -> checked(new DeletionVector("", 0, bytes, rows, ""), decoded(text), 0);
      case "p" -> new DeletionVector(FilePaths.resolved(table, text), offset, bytes, rows, "");
      case "u" -> new DeletionVector(table + "/" + nameOf(text), offset, bytes, rows, "");
      default -> throw new IOException("its storageType is unknown");
    };
  }

  /** The text is a folder, which may be empty, and a UUID. */
  private static String nameOf(String text) {
    int end = text.length() - LETTERS_OF_UUID;
    ByteBuffer id = ByteBuffer.wrap(decoded(text.substring(end)));
    return (end == 0 ? "" : text.substring(0, end) + "/")
        + "deletion_vector_"
        + new UUID(id.getLong(), id.getLong())
        + ".bin";
  }

  /** Z85 spells each four bytes as five letters. */
  static byte[] decoded(String text) {
    ByteBuffer bytes = ByteBuffer.allocate(text.length() / LETTERS_OF_INT * Integer.BYTES);
    long number = 0;
    for (int i = 0; i < text.length(); i++) {
      int digit = Z85.indexOf(text.charAt(i));
      number = number * Z85.length() + digit;
      if (digit < 0 || number >>> Integer.SIZE != 0 || text.length() % LETTERS_OF_INT != 0) {
        throw new IllegalArgumentException("it is not in Z85");
      } else if ((i + 1) % LETTERS_OF_INT == 0) {
        bytes.putInt((int) number);
        number = 0;
      }
    }
    return bytes.array();
  }

  /** See {@link LogReader#load}. */
  static CompletionStage<List<DeletionVector>> load(LogSource source, List<DeletionVector> all) {
    Map<String, CompletionStage<Entry>> files = new ConcurrentHashMap<>();
    return Batches.flatMap(
        all,
        vector ->
            vector.file().isEmpty()
                ? completedFuture(List.of(vector))
                : files
                    .computeIfAbsent(vector.file(), path -> entry(source, path))
                    .thenCompose(file -> read(source, file, vector))
                    .thenApply(List::of));
  }

  /** Refuses a file of vectors that is not there. */
  static CompletionStage<Entry> entry(LogSource source, String path) {
    return source
        .filesAt(path)
        .thenApply(
            found -> {
              if (found.size() != 1) {
                throw new InvalidJobException(
                    "the deletion vector %s is not there: a vacuum has deleted it, or the table was not copied whole"
                        .formatted(path));
              }
              return found.get(0);
            });
  }

  /** The bitmap stands between its length and its checksum. */
  private static CompletionStage<DeletionVector> read(
      LogSource source, Entry file, DeletionVector vector) {
    int length = vector.bytes() + 2 * Integer.BYTES;
    if (vector.offset() > file.length() - length) {
      throw damaged(vector, new IOException("it ends too early"));
    }
    return source
        .read(file.range(vector.offset(), vector.offset() + length))
        .thenApply(
            bytes -> {
              try {
                ByteBuffer frame = ByteBuffer.wrap(bytes);
                CRC32 sum = new CRC32();
                sum.update(bytes, Integer.BYTES, vector.bytes());
                if (frame.getInt(0) != vector.bytes()
                    || frame.getInt(length - Integer.BYTES) != (int) sum.getValue()) {
                  throw new IOException("its length or checksum is wrong");
                }
                return checked(vector, bytes, Integer.BYTES);
              } catch (IOException | IndexOutOfBoundsException e) {
                throw damaged(vector, e);
              }
            });
  }

  private static InvalidJobException damaged(DeletionVector vector, Exception cause) {
    return new InvalidJobException(
        "the deletion vector %s is damaged: %s".formatted(vector.file(), cause.getMessage()),
        cause);
  }

  /** The vector with the bitmap that begins at this index. */
  private static DeletionVector checked(DeletionVector vector, byte[] bytes, int from)
      throws IOException {
    Objects.checkFromIndexSize(from, vector.bytes(), bytes.length);
    byte[] bitmap = Arrays.copyOfRange(bytes, from, from + vector.bytes());
    if (rows(bitmap).getLongCardinality() != vector.rows()) {
      throw new IOException("it has another number of rows than the log says");
    }
    return vector.withBitmap(Base64.getEncoder().encodeToString(bitmap));
  }

  private static Roaring64NavigableMap rows(byte[] bitmap) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bitmap));
    if (Integer.reverseBytes(in.readInt()) != PORTABLE) {
      throw new IOException("it is no portable RoaringBitmap");
    }
    Roaring64NavigableMap rows = new Roaring64NavigableMap();
    try {
      rows.deserializePortable(in);
    } catch (RuntimeException e) {
      throw new IOException("its bitmap makes no sense", e);
    }
    return rows;
  }

  /** See {@link LogReader#rowsIn}. */
  static LongPredicate rowsIn(DeletionVector vector) {
    try {
      return rows(Base64.getDecoder().decode(vector.bitmap()))::contains;
    } catch (IOException e) {
      throw damaged(vector, e);
    }
  }
}
