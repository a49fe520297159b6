package dev.troupe.company.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the event loops of Netty 4.2 out of the libraries, since Spring Boot 3 selects 4.1. */
@Tag("structure")
class NettyVersionTest {
  private static final Pattern CHANNEL_CLASS = Pattern.compile("io/netty/channel/[\\w/]+");

  /** Reads class files, because their stack frames name classes that the sources do not. */
  @Test
  void noClassNamesTheNewEventLoops() throws IOException {
    List<String> uses = new ArrayList<>();
    for (Library library : Library.allIn(Library.ROOT)) {
      try (Stream<Path> files = Files.walk(library.folder().resolve("target/classes"))) {
        for (Path file : files.filter(any -> any.toString().endsWith(".class")).toList()) {
          CHANNEL_CLASS
              .matcher(Files.readString(file, ISO_8859_1))
              .results()
              .forEach(found -> uses.add(file.getFileName() + " names " + found.group()));
        }
      }
    }
    assertThat(uses)
        .isNotEmpty()
        .filteredOn(use -> use.contains("IoEventLoop") || use.contains("IoHandler"))
        .isEmpty();
  }
}
