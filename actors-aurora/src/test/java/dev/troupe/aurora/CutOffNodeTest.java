package dev.troupe.aurora;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.aurora.hrana.HranaPort;
import dev.troupe.aurora.postgres.PostgresPort;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.testing.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A read is current unless its client has asked for a replica, on real nodes and ports. */
@Tag("slow")
@Tag("cluster")
class CutOffNodeTest {
  private static final String READ = "SELECT balance FROM account";

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(3)
          .config("troupe.aurora { volume.writer-timeout = 1 s, sql.unavailable-after = 300 ms }")
          .with(AuroraNode::get);

  @Test
  void aWriterThatIsCutOffAnswersOnlyThoseWhoAskForAReplica() throws Exception {
    commit("n1", "CREATE TABLE IF NOT EXISTS account (id INTEGER PRIMARY KEY, balance INTEGER)");
    commit("n1", "REPLACE INTO account VALUES (1, 100)");
    String cut = AuroraNode.get(cluster.system("n1")).volume().role().writer().orElseThrow();
    int postgres = PostgresPort.bind(cluster.system(cut), 0).port();
    int hrana = HranaPort.bind(cluster.system(cut), 0).port();
    Await.eventually("it reads", Await.LIMIT, () -> byJdbc(postgres, "main") == 100);

    cluster.isolate(cut);
    commit(cut.equals("n1") ? "n2" : "n1", "UPDATE account SET balance = 0");

    assertThatThrownBy(() -> byJdbc(postgres, "main"))
        .hasMessageContaining("not available")
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57P03"));
    assertThat(byHrana(hrana, "")).contains("UNAVAILABLE");
    assertThat(byJdbc(postgres, "replica")).isEqualTo(100);
    assertThat(byHrana(hrana, "/replica")).contains("\"value\":\"100\"");
  }

  /** The statement is idempotent, and waits here for a writer. */
  private void commit(String node, String sql) {
    try (SqlSession session = AuroraNode.get(cluster.system(node)).client().session()) {
      Await.success(Await.LIMIT, () -> await(session.execute(sql)));
    }
  }

  private static int byJdbc(int port, String database) throws SQLException {
    String url = "jdbc:postgresql://localhost:" + port + "/" + database;
    try (Connection connection = DriverManager.getConnection(url);
        ResultSet rows = connection.createStatement().executeQuery(READ)) {
      assertThat(rows.next()).isTrue();
      return rows.getInt(1);
    }
  }

  private static String byHrana(int port, String path) throws Exception {
    String body = "{'requests':[{'type':'execute','stmt':{'sql':'" + READ + "'}}]}";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path + "/v2/pipeline"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
  }
}
