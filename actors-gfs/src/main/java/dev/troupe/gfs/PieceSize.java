package dev.troupe.gfs;

import java.util.function.IntSupplier;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.stream.Attributes;

/**
 * An attribute of a sink of {@link Gfs} that makes its pieces smaller, and so bounds its memory.
 *
 * @param bytes asked before each piece: whole blocks, at most {@link GfsLimits#PIECE}
 */
@InternalApi
public record PieceSize(IntSupplier bytes) implements Attributes.Attribute {

  public static final PieceSize FULL = new PieceSize(() -> GfsLimits.PIECE);
}
