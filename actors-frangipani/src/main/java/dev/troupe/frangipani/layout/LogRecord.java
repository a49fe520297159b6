package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Put;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All metadata that are not in place: whole operations, committed as a group (§4). A record makes
 * the one before it needless, so the log is a ring of two. Each of a record's blocks begins with
 * the same header; a record that was half written is known by a block with another one.
 *
 * @param data the new bytes of all files if they are few, and else of those that have a cut
 * @param undo present if other bytes go to Petal before the metadata. The record then counts only
 *     once a block of its metadata is in place; until then these cuts remove what has come of them
 *     beyond the files' old ends and in their old holes
 */
public record LogRecord(
    long lease,
    long sequence,
    List<Put> metadata,
    List<Cut> cuts,
    List<Long> orphans,
    List<Put> data,
    Optional<List<Cut>> undo) {
  /** What a block takes beside its bytes. */
  public static final int PUT_BYTES = 12;

  private static final byte FORMAT = 1;
  private static final int HEADER = 1 + 2 * Long.BYTES + Integer.BYTES;
  private static final int PAYLOAD = Blocks.SIZE - HEADER;
  private static final int CUT_BYTES = 20;

  public List<Put> blocks(int slot) {
    byte[] body = body();
    int parts = (body.length + PAYLOAD - 1) / PAYLOAD;
    List<Put> blocks = new ArrayList<>();
    for (int part = 0; part < parts; part++) {
      int count = Math.min(PAYLOAD, body.length - part * PAYLOAD);
      ByteBuffer block =
          ByteBuffer.allocate(HEADER + count)
              .put(FORMAT)
              .putLong(lease)
              .putLong(sequence)
              .putInt(parts);
      blocks.add(
          new Put(
              Layout.log(slot, (int) (sequence % 2)) + part,
              block.put(body, part * PAYLOAD, count).array()));
    }
    return blocks;
  }

  /** The last two lists are left out where the record needs neither. */
  private byte[] body() {
    ByteBuffer out =
        ByteBuffer.allocate(
            5 * Integer.BYTES
                + Stream.concat(metadata.stream(), data.stream())
                    .mapToInt(put -> PUT_BYTES + put.bytes().length)
                    .sum()
                + CUT_BYTES * (cuts.size() + undo.map(List::size).orElse(0))
                + Long.BYTES * orphans.size());
    writePuts(out, metadata);
    writeCuts(out, cuts);
    out.putInt(orphans.size());
    orphans.forEach(out::putLong);
    if (!data.isEmpty() || undo.isPresent()) {
      writePuts(out, data);
      undo.ifPresent(all -> writeCuts(out, all));
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void writePuts(ByteBuffer out, List<Put> puts) {
    out.putInt(puts.size());
    puts.forEach(put -> out.putLong(put.block()).putInt(put.bytes().length).put(put.bytes()));
  }

  private static void writeCuts(ByteBuffer out, List<Cut> cuts) {
    out.putInt(cuts.size());
    cuts.forEach(cut -> out.putLong(cut.block()).putInt(cut.keep()).putLong(cut.end()));
  }

  /** How many blocks the record has that begins with this one; 0 if none does. */
  public static int parts(byte[] first) {
    return first == null || first.length < HEADER || first[0] != FORMAT
        ? 0
        : ByteBuffer.wrap(first).getInt(HEADER - Integer.BYTES);
  }

  /** Empty unless the blocks are one whole record. */
  public static Optional<LogRecord> of(List<byte[]> blocks) {
    if (blocks.isEmpty()
        || !blocks.stream()
            .allMatch(
                block ->
                    parts(block) == blocks.size()
                        && Arrays.equals(block, 0, HEADER, blocks.get(0), 0, HEADER))) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.allocate(blocks.size() * PAYLOAD);
    blocks.forEach(block -> in.put(block, HEADER, block.length - HEADER));
    in.flip();
    ByteBuffer header = ByteBuffer.wrap(blocks.get(0)).position(1);
    return Optional.of(
        new LogRecord(
            header.getLong(),
            header.getLong(),
            puts(in),
            cuts(in),
            list(in, in::getLong),
            in.hasRemaining() ? puts(in) : List.of(),
            in.hasRemaining() ? Optional.of(cuts(in)) : Optional.empty()));
  }

  private static List<Put> puts(ByteBuffer in) {
    return list(in, () -> new Put(in.getLong(), bytes(in)));
  }

  private static List<Cut> cuts(ByteBuffer in) {
    return list(in, () -> new Cut(in.getLong(), in.getInt(), in.getLong()));
  }

  private static <T> List<T> list(ByteBuffer in, Supplier<T> element) {
    return IntStream.range(0, in.getInt()).mapToObj(i -> element.get()).toList();
  }

  private static byte[] bytes(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }

  /**
   * What is still to do, given the blocks of {@link #metadata} as Petal has them: only onto a lower
   * version (§4). A block with a lower version is still under the dead workstation's lock, so a
   * replay needs none. Cuts and data come before their inode, so they are due while the inode is.
   */
  public LogRecord missingFrom(List<byte[]> stored) {
    List<Put> due =
        IntStream.range(0, metadata.size())
            .filter(i -> isOlder(stored.get(i), metadata.get(i).bytes()))
            .mapToObj(metadata::get)
            .toList();
    if (undo.isPresent() && due.size() == metadata.size()) {
      return new LogRecord(
          lease, sequence, List.of(), undo.get(), orphans, List.of(), Optional.empty());
    }
    Set<Long> blocks = due.stream().map(Put::block).collect(Collectors.toSet());
    return new LogRecord(
        lease,
        sequence,
        due,
        cuts.stream().filter(cut -> blocks.contains(Layout.lockOf(cut.block()))).toList(),
        orphans,
        data.stream().filter(put -> blocks.contains(Layout.lockOf(put.block()))).toList(),
        Optional.empty());
  }

  private static boolean isOlder(byte[] stored, byte[] logged) {
    return stored != null && Metadata.versionOf(stored) < Metadata.versionOf(logged);
  }
}
