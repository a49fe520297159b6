package dev.troupe.app.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * What the master's node tells all nodes; public for the serializer.
 *
 * @param files the first few paths of the files with these chunks
 */
@Growing
public record LostChunks(int chunks, List<String> files) implements KryoMessage {
  static final LostChunks NONE = new LostChunks(0, List.of());
}
