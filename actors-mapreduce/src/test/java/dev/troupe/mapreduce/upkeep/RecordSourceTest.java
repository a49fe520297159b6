package dev.troupe.mapreduce.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordSourceTest {
  @Test
  void anyNameBecomesAComponentThatKeepsIt() {
    Column line = Column.of("element", Kind.RECORD, List.of(Column.of("class", Kind.DATE)));
    List<Column> columns =
        List.of(
            Column.of("Order \"#\"", Kind.INT).with("Order \"#\"", false),
            Column.of("Order_", Kind.BYTES),
            Column.of(
                "2",
                Kind.MAP,
                List.of(Column.of("key", Kind.STRING), Column.decimal("value", 5, 1))),
            Column.of("list", Kind.LIST, List.of(line)));

    assertThat(RecordSource.of("/shop/2026-sales", columns).lines().map(String::strip))
        .containsExactly(
            "record Row2026Sales(",
            "@ColumnName(\"Order \\\"#\\\"\") int Order_,",
            "@ColumnName(\"Order_\") Optional<byte[]> Order_2,",
            "@ColumnName(\"2\") @Decimal(precision = 5, scale = 1) Optional<Map<String, BigDecimal>> _2,",
            "Optional<List<List2>> list) {}",
            "",
            "record List2(",
            "@ColumnName(\"class\") Optional<LocalDate> class2) {}");
  }
}
