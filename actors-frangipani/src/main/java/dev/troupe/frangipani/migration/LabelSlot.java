package dev.troupe.frangipani.migration;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.store.PhysicalMap;
import dev.troupe.frangipani.petal.store.Row;
import dev.troupe.frangipani.petal.store.SlotFile;
import java.io.IOException;
import org.rocksdb.RocksDBException;

/** Frees the label's slot in a Petal folder of storage format 1, which has a block there. */
public final class LabelSlot {
  private BlockKey key;
  private Row row;

  /** Is shown each row of the map. */
  public void see(BlockKey key, Row row) {
    if (row.slot() == SlotFile.LABEL_SLOT) {
      this.key = key;
      this.row = row;
    }
  }

  public boolean isFree() {
    return row == null;
  }

  /**
   * Copies the block to another slot, which the batch makes its own. Returns the digest's change.
   */
  public long vacate(SlotFile slots, PhysicalMap.Batch batch) throws RocksDBException, IOException {
    if (isFree()) {
      return 0;
    }
    byte[] bytes = slots.read(row.slot(), row.length());
    int slot = bytes == null ? Row.NO_SLOT : slots.write(bytes);
    slots.sync();
    Row moved = new Row(row.stamp(), row.length(), row.checksum(), slot);
    batch.put(key, moved);
    return moved.digest() - row.digest();
  }
}
