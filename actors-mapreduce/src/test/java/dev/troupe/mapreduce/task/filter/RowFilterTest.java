package dev.troupe.mapreduce.task.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.filter.RowFilter.Range;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowFilterTest {

  record Compact(
      long id,
      double price,
      String trimmed,
      int raised,
      String checked,
      Optional<LocalDate> day,
      String shouted,
      DayOfWeek weekday,
      Optional<DayOfWeek> closed,
      List<String> tags) {
    Compact {
      trimmed = trimmed.strip();
      raised++;
      Objects.requireNonNull(checked);
    }

    @Override
    public String shouted() {
      return shouted.toUpperCase(Locale.ROOT);
    }
  }

  record Spelled(int kept, int first, int second, int floored, int capped) {
    Spelled(int kept, int first, int second, int floored, int capped) {
      this.kept = kept;
      this.first = second;
      this.second = first;
      this.floored = floored < 0 ? 0 : floored;
      this.capped = Math.min(9, capped);
    }
  }

  private static List<String> declarable(Class<?> record) {
    return Stream.of(record.getRecordComponents())
        .map(RecordComponent::getName)
        .filter(name -> RowFilter.canDeclare(record, name))
        .toList();
  }

  @Test
  void onlyAComponentThatKeepsItsValueCanBeDeclared() {
    assertEquals(List.of("id", "price", "checked", "day"), declarable(Compact.class));
    assertEquals(List.of("kept"), declarable(Spelled.class));
    assertFalse(RowFilter.canDeclare(Spelled.class, "hashCode"));
    assertFalse(RowFilter.canDeclare(String.class, "length"));
  }

  @Test
  void everyValueSurvivesTheParameter() {
    List<Term> terms = new ArrayList<>(List.of(new Term("no; range, 5%", List.of())));
    for (Object value :
        List.of(
            -1,
            Long.MIN_VALUE,
            -0.0f,
            Double.NaN,
            Double.NEGATIVE_INFINITY,
            new BigDecimal("1.50E+9"),
            "",
            "a=[b); c,%0041\n\ud800é",
            true,
            LocalDate.MIN,
            LocalTime.MAX,
            LocalDateTime.MAX,
            Instant.MIN)) {
      terms.add(
          new Term(
              "größe",
              List.of(new Range(value, true, null, false), new Range(null, false, value, true))));
    }
    RowFilter filter = new RowFilter(terms);
    assertEquals(filter, FilterText.parse(filter.toParameter()));
    assertThrows(InvalidJobException.class, () -> FilterText.parse("day > 3"));
  }

  @Test
  void valuesHaveTheOrderOfSql() {
    assertTrue(RowFilter.compare("\uffff", "\ud83d\ude00") < 0);
    assertTrue(RowFilter.compare("ab", "a") > 0);
    assertEquals(0, RowFilter.compare(-0.0, 0.0));
    assertTrue(RowFilter.compare(Float.NaN, Float.POSITIVE_INFINITY) > 0);
    assertEquals(0, RowFilter.compare(new BigDecimal("1.0"), new BigDecimal("1.00")));
  }

  @Test
  void aRangeHasOnlyTheEndsThatItNames() {
    Term term = new Term("n", List.of(new Range(1, false, 3, true)));
    assertEquals(List.of(2, 3), Stream.of(null, 0, 1, 2, 3, 4).filter(n -> term.holds(n)).toList());
  }
}
