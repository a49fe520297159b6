package dev.troupe.app.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JacksonException;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class JsonTreesTest {
  private static final String TEXT =
      """
      {"nodes": 3, "added": [{"name": "n\\u00e4", "ports": {}}, [], -7], "nodes": 12345678901,
       "on": true, "none": null, "part": 1.5e3}""";

  private static Object outcome(Callable<Object> read) throws Exception {
    try {
      return read.call();
    } catch (JacksonException e) {
      return "refused";
    }
  }

  @Test
  void readsAndRefusesWhatTheMapperDoes() throws Exception {
    for (int seed = 0; seed < Integer.getInteger("json.seeds", 1_000); seed++) {
      Random random = new Random(seed);
      int from = random.nextInt(TEXT.length());
      int to = Math.min(TEXT.length(), from + random.nextInt(seed % 2 == 0 ? 3 : TEXT.length()));
      String text = seed == 0 ? "" : TEXT.substring(0, from) + TEXT.substring(to);

      assertThat(outcome(() -> JsonTrees.read(text)))
          .as(text)
          .isEqualTo(outcome(() -> Json.MAPPER.readTree(text)));
    }
  }
}
