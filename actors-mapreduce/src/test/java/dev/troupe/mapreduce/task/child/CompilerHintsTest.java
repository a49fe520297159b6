package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class CompilerHintsTest {

  /** The JVM says nothing about a hint that fits no method. */
  @Test
  void eachHintNamesAMethod() throws ClassNotFoundException {
    for (String hint : CompilerHints.NOT_INLINED) {
      String[] parts = hint.split("::", -1);
      assertThat(Class.forName(parts[0]).getDeclaredMethods())
          .as(hint)
          .extracting(Method::getName)
          .contains(parts[1]);
    }
  }
}
