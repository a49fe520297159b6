package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.formats.metadata.Meaning;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;

/** Finds the row groups in which no row can match a filter, by the statistics of their columns. */
final class GroupFilter {

  /**
   * Others have let NaN into the bounds of floats, or have compared the bytes of decimals wrongly.
   */
  private static final List<String> EXACT_WRITERS =
      List.of("parquet-mr", "parquet-cpp-arrow", "DuckDB");

  /** Spark's old calendar moves earlier times, and does not keep their order. */
  private static final LocalDate FIRST_SURE_DAY = LocalDate.of(1901, 1, 1);

  private static final Instant FIRST_SURE_INSTANT = Instant.ofEpochSecond(-2_177_452_800L);

  /**
   * A term on a column that is neither nested nor repeated.
   *
   * @param ordered whether the writer's bounds are in the order of the values that jobs read
   */
  private record Test(Term term, SchemaNode leaf, StoredType type, boolean ordered) {}

  private final String writer;
  private final boolean skipsFile;
  private final List<Test> tests = new ArrayList<>();

  GroupFilter(Footer footer, InputFilter filter, String path) throws IOException {
    writer = footer.metadata().writer();
    List<SchemaNode> stored = footer.schema().children();
    List<String> names = new ArrayList<>(stored.stream().map(SchemaNode::name).toList());
    footer.metadata().rangeIndex(names).ifPresent(index -> names.add(index.name()));
    skipsFile = filter.skipsFile(path, names);
    Meaning meaning = footer.metadata().meaning();
    for (Term term : filter.terms()) {
      try {
        int index = filter.storedIndex(path, names, term.column());
        SchemaNode leaf = index >= 0 && index < stored.size() ? stored.get(index) : null;
        if (leaf != null && leaf.isLeaf() && !leaf.isRepeated()) {
          StoredType plain = LeafType.of(leaf.element());
          StoredType type = meaning.part(leaf.storedName()).scalar(plain);
          boolean ordered =
              keepsOrder(plain, type) && isTrusted(leaf, type, footer.hasTypeOrder(leaf));
          tests.add(new Test(term, leaf, type, ordered));
        }
      } catch (BadValue refused) {
        // The reader of the rows reports it.
      }
    }
  }

  /** Metadata may make a string of a number, as of a duration. */
  private static boolean keepsOrder(StoredType plain, StoredType meant) {
    return meant.is(plain.column().kind())
        || (plain.is(Kind.BYTES) && meant.is(Kind.STRING))
        || (plain.is(Kind.INSTANT) && meant.is(Kind.DATE_TIME))
        || (plain.is(Kind.DATE_TIME) && meant.is(Kind.INSTANT));
  }

  /** Writers that declare no order may have compared bytes with their signs. */
  private boolean isTrusted(SchemaNode leaf, StoredType type, boolean declaresOrder) {
    boolean exact = declaresOrder && EXACT_WRITERS.stream().anyMatch(writer::startsWith);
    // It takes the bounds of a categorical column in the order of the categories.
    if (writer.startsWith("fastparquet")) {
      return false;
    }
    return switch (leaf.element().type) {
      case BOOLEAN, INT32, INT64 -> true;
      case FLOAT, DOUBLE -> exact;
      case BYTE_ARRAY -> type.is(Kind.STRING) ? declaresOrder : exact && type.is(Kind.DECIMAL);
      case FIXED_LEN_BYTE_ARRAY -> exact && type.is(Kind.DECIMAL);
      case INT96 -> false;
    };
  }

  boolean mayMatch(Footer.Group group) {
    return !skipsFile && tests.stream().allMatch(test -> mayMatch(test, group));
  }

  private boolean mayMatch(Test test, Footer.Group group) {
    Statistics statistics = group.chunks().get(test.leaf().index()).statistics();
    if (statistics == null) {
      return true;
    } else if (test.leaf().definition() > 0 && statistics.null_count == group.rows()) {
      return false;
    } else if (!test.ordered() || matchesNaN(test)) {
      return true;
    }
    // The older fields are in the order of signed numbers.
    boolean older =
        !statistics.isSetMin_value()
            && (test.leaf().element().type == Type.INT32
                || test.leaf().element().type == Type.INT64)
            && Stream.of("parquet-mr", "parquet-cpp").anyMatch(writer::startsWith);
    Object min = value(test, older ? statistics.getMin() : statistics.getMin_value());
    Object greatest = value(test, older ? statistics.getMax() : statistics.getMax_value());
    // Unsigned numbers that were compared with signs are either right, or in the wrong order.
    return (min != null && greatest != null && RowFilter.compare(min, greatest) > 0)
        || isNaN(min)
        || isNaN(greatest)
        || InputFilter.mayHold(test.term(), ifSure(min), ifSure(greatest));
  }

  /** Bounds leave NaN out, so any group may have one. */
  private static boolean matchesNaN(Test test) {
    Class<?> wanted = InputFilter.typeOf(test.term());
    return (test.type().is(Kind.FLOAT) || test.type().is(Kind.DOUBLE))
        && ((wanted == Double.class && test.term().holds(Double.NaN))
            || (wanted == Float.class && test.term().holds(Float.NaN)));
  }

  private static boolean isNaN(Object bound) {
    return bound instanceof Number number && Double.isNaN(number.doubleValue());
  }

  private static Object ifSure(Object bound) {
    boolean early =
        (bound instanceof LocalDate day && day.isBefore(FIRST_SURE_DAY))
            || (bound instanceof Instant time && time.isBefore(FIRST_SURE_INSTANT));
    return early ? null : bound;
  }

  /** Null if the bytes are no value, as those of a string that is cut within a character. */
  private static Object value(Test test, byte[] bytes) {
    if (bytes == null) {
      return null;
    }
    Type physical = test.leaf().element().type;
    ByteBuffer number = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    StoredType type = test.type();
    try {
      Object value =
          switch (physical) {
            case BOOLEAN -> bytes.length == 1 ? bytes[0] != 0 : null;
            case INT32, FLOAT ->
                bytes.length == Integer.BYTES ? type.ofNumber().apply(number.getInt()) : null;
            case INT64, DOUBLE ->
                bytes.length == Long.BYTES ? type.ofNumber().apply(number.getLong()) : null;
            default -> type.is(Kind.STRING) ? Rows.text(bytes) : type.ofBytes().apply(bytes);
          };
      return value instanceof byte[] ? null : value;
    } catch (IllegalArgumentException | DateTimeException noValue) {
      return null;
    }
  }
}
