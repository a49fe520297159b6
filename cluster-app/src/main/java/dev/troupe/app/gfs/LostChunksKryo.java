package dev.troupe.app.gfs;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The number of {@link LostChunks}, which never changes. */
final class LostChunksKryo implements KryoModule {
  @Override
  public int firstId() {
    return 975;
  }

  @Override
  public int lastId() {
    return 979;
  }

  @Override
  public void register(KryoTable table) {
    table.add(975, LostChunks.class);
  }
}
