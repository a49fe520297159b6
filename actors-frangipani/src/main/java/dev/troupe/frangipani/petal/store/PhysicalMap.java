package dev.troupe.frangipani.petal.store;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.journal.rocks.RocksRows;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** The paper's physical map in RocksDB, with the short blocks and the slots that are bad. */
public final class PhysicalMap implements AutoCloseable {
  public static final String NAME = "map";

  private static final byte[] HEADER = {0};
  private static final byte ROWS = 1;
  private static final byte BYTES = 2;
  private static final byte BAD_SLOTS = 3;

  /** RocksDB deletes files when it opens a folder for writing, and all tables when it makes one. */
  public enum Access {
    READ,
    WRITE,
    CREATE
  }

  private final BloomFilter filter = new BloomFilter();
  private final WriteOptions synced = new WriteOptions().setSync(true);
  private final Options options;
  private final RocksDB database;

  /**
   * @param dropsBadTail whether a log ends at its first bad record, as a loss of power may leave
   *     one. Without a label to tell that from damage, only a record that is cut off is dropped
   */
  public PhysicalMap(Path folder, Access access, boolean dropsBadTail) throws RocksDBException {
    Path map = folder.resolve(NAME);
    options =
        RocksRows.usualOptions(map)
            .setCreateIfMissing(access == Access.CREATE)
            .setWriteBufferSize(16 << 20)
            .setTargetFileSizeBase(16 << 20)
            .setAvoidFlushDuringShutdown(true)
            .setWalRecoveryMode(
                dropsBadTail
                    ? WALRecoveryMode.PointInTimeRecovery
                    : WALRecoveryMode.TolerateCorruptedTailRecords)
            .setMaxOpenFiles(256)
            .setTableFormatConfig(
                new BlockBasedTableConfig()
                    .setFilterPolicy(filter)
                    .setCacheIndexAndFilterBlocks(true));
    try {
      database =
          access == Access.READ
              ? RocksDB.openReadOnly(options, map.toString())
              : RocksDB.open(options, map.toString());
    } catch (RocksDBException e) {
      closeOptions();
      throw e;
    }
  }

  public Optional<Header> header() throws RocksDBException {
    return Optional.ofNullable(database.get(HEADER)).map(Header::of);
  }

  /** Null if there is none. */
  public Row row(BlockKey key) throws RocksDBException {
    byte[] bytes = database.get(key(ROWS, key));
    return bytes == null ? null : Row.of(bytes);
  }

  /** In order, until the visitor returns false. */
  public void rows(KeyRange range, BiPredicate<BlockKey, Row> visitor) throws RocksDBException {
    scan(
        key(ROWS, range.from()),
        key(ROWS, range.to()),
        (key, value) -> visitor.test(keyOf(key), Row.of(value)));
  }

  void badSlots(IntConsumer visitor) throws RocksDBException {
    scan(
        new byte[] {BAD_SLOTS},
        new byte[] {BAD_SLOTS + 1},
        (key, value) -> {
          visitor.accept(ByteBuffer.wrap(key).getInt(1));
          return true;
        });
  }

  private void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor)
      throws RocksDBException {
    RocksRows.scan(database, from, to, true, visitor);
  }

  /** Null if there are none. */
  public byte[] shortBlock(BlockKey key) throws RocksDBException {
    return database.get(key(BYTES, key));
  }

  /** Whether a table's content is bad or cannot be read; not so if the table does not open. */
  public static boolean isDamage(RocksDBException failure) {
    Status.Code code = failure.getStatus() == null ? null : failure.getStatus().getCode();
    return code == Status.Code.Corruption
        || (code == Status.Code.IOError && String.valueOf(failure.getMessage()).contains("pread"));
  }

  List<LiveFileMetaData> tables() {
    return database.getLiveFilesMetaData();
  }

  /** Reads all tables. */
  void verify() throws RocksDBException {
    database.verifyChecksum();
  }

  /** Changes that take effect together. */
  public final class Batch implements AutoCloseable {
    private final WriteBatch batch = new WriteBatch();

    public void put(BlockKey key, Row row) throws RocksDBException {
      batch.put(key(ROWS, key), row.bytes());
    }

    public void remove(BlockKey key) throws RocksDBException {
      batch.delete(key(ROWS, key));
    }

    public void putShortBlock(BlockKey key, byte[] bytes) throws RocksDBException {
      batch.put(key(BYTES, key), bytes);
    }

    public void removeShortBlock(BlockKey key) throws RocksDBException {
      batch.delete(key(BYTES, key));
    }

    public void putBadSlot(int slot) throws RocksDBException {
      batch.put(ByteBuffer.allocate(5).put(BAD_SLOTS).putInt(slot).array(), new byte[0]);
    }

    /** Durable on return. */
    public void commit(Header header) throws RocksDBException {
      batch.put(HEADER, header.bytes());
      database.write(synced, batch);
    }

    @Override
    public void close() {
      batch.close();
    }
  }

  public Batch batch() {
    return new Batch();
  }

  private static byte[] key(byte table, BlockKey key) {
    return ByteBuffer.allocate(19)
        .put(table)
        .putShort((short) key.stripe())
        .putLong(key.block())
        .putLong(key.generation())
        .array();
  }

  private static BlockKey keyOf(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).position(1);
    return new BlockKey(in.getShort(), in.getLong(), in.getLong());
  }

  @Override
  public void close() {
    database.close();
    closeOptions();
  }

  private void closeOptions() {
    options.close();
    synced.close();
    filter.close();
  }
}
