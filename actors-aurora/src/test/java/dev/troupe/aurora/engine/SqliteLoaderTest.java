package dev.troupe.aurora.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.roastedroot.sqlite4j.SQLiteModule;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;

/** That the pieces do what the whole did is shown by every test that runs a statement. */
class SqliteLoaderTest {
  @Test
  void noFunctionOfSqliteStaysTooLargeForTheJitCompilers() throws IOException {
    byte[] library;
    try (InputStream in =
        SQLiteModule.class.getResourceAsStream("SQLiteModuleMachineFuncGroup_0.class")) {
      library = in.readAllBytes();
    }
    int huge = SqliteLoader.hugeMethods(new ClassReader(library)).size();

    assertThat(huge).isPositive();
    assertThat(SqliteLoader.split(library))
        .hasSize(huge + 1)
        .flatMap(each -> SqliteLoader.hugeMethods(new ClassReader(each)))
        .isEmpty();
  }
}
