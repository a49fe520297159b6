package dev.troupe.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import dev.troupe.app.kv.Password;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkedFilesTest {
  @TempDir Path folder;

  private Path write(String name, String text, String charset) throws IOException {
    return Files.write(folder.resolve(name), ("\uFEFF" + text).getBytes(charset));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void passwordsAndSettingsAreReadByTheirMark(String charset) throws IOException {
    assertThat(Password.read("key", write("secret", "sésame\r\n", charset))).isEqualTo("sésame");
    Path last = write("d.conf", "d = é", charset);
    write("c.conf", "c = 3\r\ninclude file(\"" + last + "\")", charset);
    write("b.conf", "b = 2\ninclude \"c\"", "UTF-8");
    Path first = write("a.conf", "a = 1\r\ninclude \"b.conf\"\r\ninclude \"none\"", charset);
    assertThat(ConfigFiles.parse(first).root().unwrapped())
        .isEqualTo(Map.of("a", 1, "b", 2, "c", 3, "d", "é", "config-folder", folder.toString()));
    Path circle = write("e.conf", "include \"e.conf\"", charset);
    assertThatThrownBy(() -> ConfigFiles.parse(circle)).isInstanceOf(ConfigException.class);
  }
}
