package dev.troupe.mapreduce.formats.parquet;

import java.lang.reflect.Method;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the library from logging each run of values, as it would under Logback without a
 * configuration.
 */
final class LibraryLog {
  private LibraryLog() {}

  static void quiet() {
    Logger log = LoggerFactory.getLogger("org.apache.parquet");
    if (!log.isDebugEnabled()) {
      return;
    }
    try {
      Method getLevel = log.getClass().getMethod("getLevel");
      if (getLevel.invoke(log) == null) {
        Class<?> level = getLevel.getReturnType();
        log.getClass().getMethod("setLevel", level).invoke(log, level.getField("INFO").get(null));
      }
    } catch (ReflectiveOperationException notLogback) {
      // Other loggers print that level only if they are told to.
    }
  }
}
