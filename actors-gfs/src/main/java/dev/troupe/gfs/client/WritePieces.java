package dev.troupe.gfs.client;

import dev.troupe.gfs.PieceSize;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Makes pieces of whole blocks out of bytes as they come, so that each begins with a block that has
 * a checksum (§5.2).
 */
final class WritePieces {

  private ByteBuffer piece = ByteBuffer.allocate(0);

  /** Whether a piece was full; until then the file may be tiny, and its buffer grows as needed. */
  private boolean large;

  private final PieceSize sizes;

  /** Of the piece that is being filled. */
  private int size;

  private WritePieces(PieceSize sizes) {
    this.sizes = sizes;
  }

  static Flow<ByteString, byte[], NotUsed> flow(PieceSize sizes) {
    return Flow.of(ByteString.class)
        .statefulMap(
            () -> new WritePieces(sizes),
            (pieces, bytes) -> Pair.create(pieces, pieces.add(bytes)),
            pieces -> Optional.of(pieces.rest()))
        .mapConcat(pieces -> pieces);
  }

  private List<byte[]> add(ByteString bytes) {
    if (piece.position() == 0 && bytes.size() == sizes.bytes().getAsInt()) {
      large = true;
      return List.of(bytes.toArrayUnsafe()); // nobody changes a piece
    }
    List<byte[]> full = new ArrayList<>();
    ByteString left = bytes;
    while (!left.isEmpty()) {
      if (piece.position() == 0) {
        size = sizes.bytes().getAsInt();
      }
      makeSpace(left.size());
      int copied = left.copyToBuffer(piece);
      left = left.drop(copied);
      if (piece.position() == size) {
        full.add(piece.array());
        piece = ByteBuffer.allocate(0);
        large = true;
      }
    }
    return full;
  }

  private void makeSpace(int bytes) {
    if (piece.remaining() < bytes && piece.capacity() < size) {
      long wanted = large ? size : Math.max(2L * piece.capacity(), (long) piece.position() + bytes);
      piece = ByteBuffer.allocate((int) Math.min(size, wanted)).put(piece.flip());
    }
  }

  private List<byte[]> rest() {
    if (piece.position() == 0) {
      return List.of();
    }
    byte[] rest = new byte[piece.position()];
    piece.flip().get(rest);
    return List.of(rest);
  }
}
