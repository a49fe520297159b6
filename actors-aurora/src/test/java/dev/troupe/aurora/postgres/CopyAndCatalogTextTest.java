package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.port.Ports;
import dev.troupe.aurora.postgres.wire.PgError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The readers of COPY and of the catalogue's queries, with seeded input. */
class CopyAndCatalogTextTest {
  private static final CopyRows.Format CSV = new CopyRows.Format(true, false, ',', "");
  private static final CopyRows.Format TEXT = new CopyRows.Format(false, false, ',', "\\N");

  private static List<List<String>> read(String text, CopyRows.Format format) {
    List<List<String>> rows = new ArrayList<>();
    byte[] bytes = text.getBytes(UTF_8);
    new CopyRows(format, 1_000, rows::add).add(bytes, 0, bytes.length);
    return rows;
  }

  @Test
  void aWrittenLineIsReadAsItsFields() {
    String signs = ",\"\\.N\n\r\0é7";
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String[] fields = new String[1 + random.nextInt(2)];
      for (int at = random.nextInt(2); at < fields.length; at++) {
        int[] chosen =
            random.ints(random.nextInt(4), 0, signs.length()).map(signs::charAt).toArray();
        fields[at] = new String(chosen, 0, chosen.length);
      }
      List<String> row = Arrays.asList(fields);
      CopyRows.Format format = i % 2 == 0 ? CSV : TEXT;

      assertThat(read(CopyOut.line(row, format), format)).isEqualTo(List.of(row));
    }
  }

  @Test
  void rowsBehindTheEndMarkerAreAnError() {
    assertThat(read("a\r\n\\.\r\n\r\n", CSV)).hasSize(1);
    assertThatThrownBy(() -> read("a\n\\.\nb\n", CSV)).hasMessageContaining("rows follow");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COPY public.\"t\" (a, [b]) FROM STDIN (FORMAT csv, DELIMITER E'\\t', NULL '', HEADER on)",
        "COPY (WITH a AS (SELECT ')') SELECT * FROM a) TO STDOUT",
        "SELECT c.oid, n.nspname, c.relname FROM pg_catalog.pg_class c LEFT JOIN pg_namespace n"
            + " ON n.oid = c.relnamespace WHERE c.relname OPERATOR(~) E'^(a\\\\.b.*'')$' COLLATE default ORDER BY 2, 3"
      })
  void aDamagedStatementIsReadOrRefused(String whole) {
    assertThat(Translation.of(whole)).isNotInstanceOf(Command.Sql.class);
    for (int seed = 0; seed < 500; seed++) {
      String text = new String(Ports.damaged(whole.getBytes(UTF_8), new Random(seed)), UTF_8);
      try {
        assertThat(Translation.of(text)).isNotNull();
      } catch (RuntimeException e) {
        assertThat(e).as(text).isInstanceOfAny(PgError.class, SqlException.class);
      }
    }
  }
}
