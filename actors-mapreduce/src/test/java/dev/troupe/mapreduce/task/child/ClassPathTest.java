package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassPathTest {
  @Test
  void hasTheFilesOfAllLoadersInTheOrderOfTheirSearch(@TempDir Path folder) throws IOException {
    Path library = folder.resolve("a library.jar");
    Path classes = folder.resolve("classes");
    URL nested = URI.create("jar:" + library.toUri() + "!/inner/").toURL();
    try (URLClassLoader parent = new URLClassLoader(new URL[] {library.toUri().toURL()}, null);
        URLClassLoader child =
            new URLClassLoader(new URL[] {nested, classes.toUri().toURL()}, parent)) {
      assertThat(ClassPath.of(child)).containsExactly(library, classes);
    }
  }

  @Test
  void aFolderOnTheModulePathStandsForItsModules(@TempDir Path folder) throws IOException {
    Path jar = Files.createFile(folder.resolve("library.jar"));
    Path unpacked = Files.createDirectory(folder.resolve("application"));
    Files.createFile(unpacked.resolve("module-info.class"));

    assertThat(ClassPath.modules(folder)).containsExactly(unpacked, jar);
    assertThat(ClassPath.modules(unpacked)).containsExactly(unpacked);
    assertThat(ClassPath.modules(jar)).containsExactly(jar);
  }
}
