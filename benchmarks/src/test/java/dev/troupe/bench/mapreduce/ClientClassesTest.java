package dev.troupe.bench.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.MapReduceConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This module takes cluster-app without its dependencies, so no compiler sees a missing one. */
class ClientClassesTest {
  private static final Pattern OURS = Pattern.compile("dev/troupe/(?:[a-z]+/)+[A-Z][A-Za-z]*");

  @ParameterizedTest
  @ValueSource(classes = {MapReduceConnection.class, GfsConnection.class})
  void whatAClientOfTheCommandLineUsesIsThere(Class<?> client) throws IOException {
    try (InputStream in = client.getResourceAsStream(client.getSimpleName() + ".class")) {
      String constants = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
      assertThat(OURS.matcher(constants).results().map(name -> "/" + name.group() + ".class"))
          .isNotEmpty()
          .filteredOn(file -> client.getResource(file) == null)
          .isEmpty();
    }
  }
}
