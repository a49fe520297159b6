package dev.troupe.journal.rocks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application may exclude RocksDB, and forget to name other plugins. */
class WithoutRocksDbTest {

  @Test
  void theFailureNamesTheJarAndTheSettings(@TempDir Path folder) throws Exception {
    URL[] journalAlone = {NativeLibrary.class.getProtectionDomain().getCodeSource().getLocation()};
    try (var loader = new URLClassLoader(journalAlone, ClassLoader.getPlatformClassLoader())) {
      Method load = loader.loadClass(NativeLibrary.class.getName()).getMethod("load", Path.class);

      assertThatThrownBy(() -> load.invoke(null, folder))
          .rootCause()
          .hasMessageContainingAll(
              "org.rocksdb:rocksdbjni",
              "troupe.raft.journal-plugin",
              "troupe.raft.snapshot-plugin");
    }
  }
}
