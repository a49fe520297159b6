package dev.troupe.app.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.json.Json;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("users")
class UserRoutesTest {
  @Test
  void silentNodesCannotTakeAChange() throws IOException {
    String statuses =
        """
        [{"name": "n1", "host": "127.0.0.1", "ports": {"cluster": 7412}, "users": false},
         {"name": "n3", "reachable": false}]
        """;
    var nodes = UserRoutes.nodes(Json.MAPPER.readTree(statuses));
    assertThat(nodes.present()).isEqualTo(Map.of("n1", "pekko://troupe@127.0.0.1:7412"));
    assertThat(nodes.missing()).containsExactly("n3 does not answer");
  }
}
