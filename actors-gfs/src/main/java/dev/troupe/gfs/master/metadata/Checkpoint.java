package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * The head of a checkpoint (§2.6.3). It is saved after all its pieces, so a checkpoint that has one
 * is complete. The pieces hold the tables' pages as they are in memory, so that they are read
 * "without extra parsing".
 *
 * @param rows how many each {@link Table} has
 * @param nodes as {@link NodeNumbers#names()}
 * @param handleBounds as {@link GivenHandles#bounds()}
 */
@Growing
public record Checkpoint(
    int pieces,
    List<Integer> rows,
    List<String> nodes,
    List<String> retiring,
    long lastFileId,
    long lastHandle,
    List<Long> handleBounds)
    implements KryoMessage {

  private static final List<Table> TABLES = List.of(Table.values());

  /** About what an answer takes in a piece. */
  private static final int ANSWER_BYTES = 256;

  /**
   * The next pages of a table, or the next answers.
   *
   * @param table its position in {@link Table}
   */
  @Growing
  public record Piece(int table, List<byte[]> pages, List<GivenAnswers.Given> answers)
      implements KryoMessage {}

  /**
   * A snapshot of the master's own journal. Pekko begins a replay only at a snapshot, and holds the
   * actor while it saves one. So this one is empty, and the state comes from the {@code Standby}.
   */
  @Growing
  public record Mark() implements KryoMessage {}

  public static Checkpoint of(Metadata state, int pieces) {
    Tables tables = state.names().tables();
    return new Checkpoint(
        pieces,
        TABLES.stream().map(table -> tables.of(table).size()).toList(),
        tables.nodes().names(),
        List.copyOf(state.holders().retiring()),
        state.nextFileId() - 1,
        state.nextHandle() - 1,
        state.handles().bounds());
  }

  /** Each is made when it is asked for, and has about so many bytes. */
  public static Iterator<Piece> pieces(Metadata state, int bytes) {
    Iterator<Piece> pages =
        LazyIterators.flatMap(
            TABLES.iterator(),
            table ->
                pieces(TABLES.indexOf(table), state.names().tables().of(table).pages(), bytes));
    Iterator<GivenAnswers.Given> answers = state.answers().oldestFirst();
    return LazyIterators.generate(() -> pages.hasNext() ? pages.next() : piece(answers, bytes));
  }

  private static Iterator<Piece> pieces(int table, Iterator<byte[]> pages, int bytes) {
    return LazyIterators.generate(
        () -> {
          List<byte[]> some = new ArrayList<>();
          for (int taken = 0; taken < bytes && pages.hasNext(); ) {
            some.add(pages.next());
            taken += some.get(some.size() - 1).length;
          }
          return some.isEmpty() ? null : new Piece(table, some, List.of());
        });
  }

  private static Piece piece(Iterator<GivenAnswers.Given> answers, int bytes) {
    List<GivenAnswers.Given> some = new ArrayList<>();
    while (some.size() * ANSWER_BYTES < bytes && answers.hasNext()) {
      some.add(answers.next());
    }
    return some.isEmpty() ? null : new Piece(0, List.of(), some);
  }

  /**
   * Rebuilds the metadata that this checkpoint holds.
   *
   * @param all its pieces, in order
   */
  public Metadata state(List<Piece> all) {
    PackedTable[] tables = new PackedTable[TABLES.size()];
    Arrays.setAll(
        tables,
        table ->
            PackedTable.of(
                all.stream()
                    .filter(piece -> piece.table() == table)
                    .flatMap(piece -> piece.pages().stream())
                    .toList(),
                table < rows.size() ? rows.get(table) : 0));
    Namespace names = new Namespace(new Tables(List.of(tables), nodes));
    return new Metadata(
        names,
        all.stream().flatMap(piece -> piece.answers().stream()).toList(),
        retiring,
        lastFileId,
        lastHandle,
        handleBounds);
  }
}
