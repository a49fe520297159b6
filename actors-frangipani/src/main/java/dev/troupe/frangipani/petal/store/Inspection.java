package dev.troupe.frangipani.petal.store;

import dev.troupe.frangipani.migration.LabelSlot;
import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.journal.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and judges a server's folder without changing a byte of it, as it may be the last copy.
 * Opened for writing, RocksDB would delete what it does not recognize.
 */
public final class Inspection {
  /** An operator makes this file to have the folder opened once with what is left of it. */
  public static final String ACCEPT_LOSS = "accept-loss";

  /** The store leaves this file when RocksDB has failed, to have all tables read. */
  public static final String VERIFY = "verify";

  private static final Logger LOG = LoggerFactory.getLogger(Inspection.class);

  /** Empty where nothing was ever stored; a crash during the first start leaves that, too. */
  public Optional<Header> header = Optional.empty();

  /** The slots that have a block or are bad. */
  public final BitSet taken = new BitSet();

  public final LabelSlot labelSlot = new LabelSlot();

  public long digest;
  public final boolean dropsBadTail;

  private final Path folder;
  private final Path map;
  private final Path blocks;
  private final boolean acceptsLoss;
  private final Optional<Label> inFile;
  private final Optional<Label> inSlots;

  /** Throws unless the folder has all that its server has acknowledged. */
  public Inspection(Path folder, SlotFile.Reader reader) throws IOException {
    this.folder = folder;
    map = folder.resolve(PhysicalMap.NAME);
    blocks = folder.resolve(SlotFile.NAME);
    acceptsLoss = Files.exists(folder.resolve(ACCEPT_LOSS));
    inFile = LabelFile.read(folder);
    inSlots = SlotFile.label(folder, reader);
    dropsBadTail =
        acceptsLoss || inFile.or(() -> inSlots).filter(label -> label.commits() > 0).isPresent();
    boolean unused = blocks.toFile().length() == 0 && inFile.isEmpty() && files(".sst").isEmpty();
    if (unused && files(".log").stream().allMatch(log -> log.toFile().length() == 0)) {
      return;
    }
    readMap(manifest());
    if (header.isPresent()) {
      judge(header.get(), reader);
    } else if (!unused) {
      throw refusal(map + " has lost all writes: its *.log or MANIFEST file is gone or cut");
    }
  }

  private Path manifest() throws IOException {
    Path current = map.resolve("CURRENT");
    String line;
    try {
      line =
          Files.size(current) > 100 ? "" : Files.readString(current, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw refusal(current + " cannot be read: " + e);
    }
    if (!line.matches("MANIFEST-\\d+\n")) {
      throw refusal(current + " should have one line, the name of the newest MANIFEST file");
    }
    return map.resolve(line.strip());
  }

  private void readMap(Path manifest) throws IOException {
    try (PhysicalMap rows = new PhysicalMap(folder, PhysicalMap.Access.READ, dropsBadTail)) {
      header = rows.header();
      if (header.isPresent() && header.get().format() > Header.FORMAT) {
        throw new IOException(
            "a later version of Troupe has written it, in format " + header.get().format());
      }
      for (LiveFileMetaData table : rows.tables()) {
        checkSize(map.resolve(Path.of(table.fileName()).getFileName()), table.size());
      }
      if (!acceptsLoss && Files.exists(folder.resolve(VERIFY))) {
        rows.verify();
      }
      rows.rows(KeyRange.ALL, this::count);
      rows.badSlots(taken::set);
    } catch (RocksDBException e) {
      throw refusal(
          "RocksDB cannot read map by " + manifest.getFileName() + ": " + e.getMessage().strip());
    }
  }

  /** RocksDB opens only some tables at first. */
  private void checkSize(Path table, long size) throws IOException {
    if (table.toFile().length() != size) {
      throw refusal(table + " should have " + size + " bytes");
    }
  }

  private boolean count(BlockKey key, Row row) {
    digest += row.digest();
    if (row.hasSlot()) {
      taken.set(row.slot());
    }
    labelSlot.see(key, row);
    return true;
  }

  private void judge(Header found, SlotFile.Reader reader) throws IOException {
    Optional<IOException> unreadable =
        taken.isEmpty() ? Optional.empty() : SlotFile.failure(folder, reader);
    Optional<String> loss;
    if (files(".log").isEmpty()) {
      loss = Optional.of("map has no *.log file");
    } else if (blocks.toFile().length() < SlotFile.offset(taken.length())) {
      loss = Optional.of("the file blocks is gone, or shorter than the map says");
    } else if (unreadable.isPresent()) {
      loss = Optional.of("the file blocks cannot be read: " + unreadable.get());
    } else {
      // A user's block may look like a label.
      loss = FolderRules.loss(found, digest, inFile, inSlots.filter(any -> labelSlot.isFree()));
    }
    if (loss.isPresent() && !acceptsLoss) {
      throw refusal(loss.get());
    } else if (loss.isPresent()) {
      LOG.warn("{} is opened as {} asks, although {}", folder, ACCEPT_LOSS, loss.get());
    } else if (found.isLabelled() && (inFile.isEmpty() || inSlots.isEmpty())) {
      LOG.warn(
          "The label in {} is lost, and is written anew",
          inFile.isEmpty() ? folder.resolve(LabelFile.NAME) : blocks);
    }
  }

  private List<Path> files(String suffix) throws IOException {
    return Disk.real().list(map).stream().filter(file -> file.toString().endsWith(suffix)).toList();
  }

  private static IOException refusal(String why) {
    return new IOException(
        why
            + ". Nothing in the folder was changed. Put the file back; or move the folder away, and"
            + " this server copies the blocks from the others. If it may be the last copy, first"
            + " read \"Petal's store does not open\" in docs/operate/faults.md");
  }
}
