package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ParquetHintsTest {

  @Test
  void eachHintNamesAMethod() throws ClassNotFoundException {
    for (String hint : CompilerHints.NOT_INLINED_OF_PARQUET) {
      String[] parts = hint.split("::", -1);
      assertThat(Class.forName(parts[0]).getDeclaredMethods())
          .as(hint)
          .extracting(Method::getName)
          .contains(parts[1]);
    }
  }
}
