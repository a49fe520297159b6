package dev.troupe.app.zk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.zookeeper.protocol.Acl;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImportWarningsTest {
  private final ImportWarnings warnings = new ImportWarnings(2_000, 3_000);

  @Test
  void aValueBeyondALimitOfTheClusterNamesTheSetting() {
    warnings.check("/a", 1_978, List.of(), Acl.OPEN);
    warnings.check("/b", 1_979, List.of(), Acl.OPEN);
    warnings.check("/c", 0, List.of("ü".repeat(1_500)), Acl.OPEN);
    assertThat(warnings.lines())
        .containsExactly(
            "/b: writing its data again needs troupe.zookeeper.max-request-bytes to be at least 2001",
            "/c: listing its children needs troupe.zookeeper.max-reply-bytes to be at least 3092");
  }

  @Test
  void manyWarningsAreCounted() {
    for (int i = 0; i < 1_020; i++) {
      warnings.check("/" + i, 2_000, List.of(), Acl.OPEN);
    }
    assertThat(warnings.lines()).hasSize(21).endsWith("1,000 more warnings of that kind");
  }
}
