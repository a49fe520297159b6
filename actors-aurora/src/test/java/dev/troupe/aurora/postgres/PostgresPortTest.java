package dev.troupe.aurora.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.aurora.port.EchoAurora;
import dev.troupe.aurora.port.Ports;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/** The port's guards and limits, on real sockets. */
@Timeout(120)
class PostgresPortTest {
  private static final String SMALL = "max-request-bytes = 1 MiB, max-buffer-bytes = 4 MiB";

  private final EchoAurora aurora = new EchoAurora();

  private PostgresPort open(String settings) throws IOException {
    return new PostgresPort(
        PortState.of(aurora, new Users(), Ports.settings(settings), () -> true), 0);
  }

  static Connection connect(PostgresPort port, String rest) throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://localhost:" + port.port() + "/" + rest);
  }

  static void assertState(String state, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(state));
  }

  static Socket send(PostgresPort port, Frames frames) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.port());
    socket.getOutputStream().write(frames.bytes());
    return socket;
  }

  @Test
  void beyondLoopbackTlsAndAPasswordAreDemanded(@TempDir Path folder) throws IOException {
    String all = Ports.secured(folder);
    for (String less : new String[] {"password-file = \"\"", "certificate = \"\", key = \"\""}) {
      assertThatThrownBy(() -> Ports.settings("host = \"0.0.0.0\"," + all + "," + less))
          .hasMessageContaining("demands certificate, key and password-file");
    }
    assertThat(Ports.settings("host = \"0.0.0.0\"," + all).toString())
        .doesNotContain(Ports.PASSWORD);
    Files.writeString(folder.resolve("password"), "\n");
    assertThatThrownBy(() -> Ports.settings(all)).hasMessageContaining("must hold one line");
  }

  @Test
  void onlyThePasswordLetsIn(@TempDir Path folder) throws Exception {
    String tls = "db?sslmode=verify-full&sslrootcert=" + Ports.PEM + "/localhost.pem&password=";
    try (PostgresPort port = open(Ports.secured(folder))) {
      assertState("28P01", () -> connect(port, tls + "wrong-horse").close());
      try (Socket skipping = send(port, Frames.login().query("DELETE FROM t"))) {
        assertThat(Frames.inShort(skipping.getInputStream().readAllBytes())).isEqualTo("E:08P01");
      }
      assertThat(aurora.calls).isEmpty();

      try (Connection good = connect(port, tls + Ports.PASSWORD)) {
        assertThat(good.createStatement().executeUpdate("DELETE FROM t")).isOne();
      }
    }
  }

  @Test
  void anotherAddressMustSpeakTlsAndNothingMayPrecedeIt(@TempDir Path folder) throws Exception {
    try (PostgresPort port = open(Ports.secured(folder));
        Socket early = send(port, new Frames().add('\0', 80877103).query("DELETE FROM t"))) {
      assertThat(Frames.inShort(early.getInputStream().readAllBytes())).isEqualTo("E:08P01");

      assumeTrue(System.getProperty("os.name").equals("Linux"), "all of 127/8 is loopback there");
      String other = "db?sslmode=disable&localSocketAddress=127.0.0.2&password=" + Ports.PASSWORD;
      assertState("28000", () -> connect(port, other).close());
    }
  }

  @Test
  void theDatabaseReplicaAsksForOne() throws Exception {
    try (PostgresPort port = open("");
        Connection client = connect(port, "replica")) {
      client.createStatement().execute("SELECT 1");

      assertThat(aurora.calls).containsExactly("replica: SELECT 1");
    }
  }

  @Test
  void aFullPortTellsSoButStillTakesACancel() throws Exception {
    try (PostgresPort port = open("max-connections = 1");
        Connection client = connect(port, "db")) {
      assertState("53300", () -> connect(port, "db").close());
      assertThatThrownBy(
              () ->
                  new PostgresPort(
                          PortState.of(aurora, new Users(), Ports.settings(""), () -> true),
                          port.port())
                      .close())
          .isInstanceOf(BindException.class);

      Statement statement = client.createStatement();
      CompletableFuture<Void> waiting =
          CompletableFuture.runAsync(
              () -> assertState("57014", () -> statement.execute("SELECT wait")));
      Await.until(() -> aurora.calls.contains("SELECT wait"));
      client.unwrap(PGConnection.class).cancelQuery();
      waiting.get();
    }
  }

  @Test
  void aClientThatLeavesEndsItsStatementAndOneThatNeverLogsInIsClosed() throws Exception {
    try (PostgresPort port = open("")) {
      Socket leaving = send(port, Frames.login().query("SELECT wait"));
      Await.until(() -> aurora.calls.contains("SELECT wait"));
      leaving.close();
      Await.until(() -> aurora.open.get() == 0 && port.connections() == 0);
    }
    try (PostgresPort port = open("client-timeout = 50 ms");
        Socket silent = send(port, new Frames())) {
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void aClientThatDoesNotReadTakesLittleMemoryAndLosesNothing() throws Exception {
    try (PostgresPort port = open(SMALL);
        Socket slow = send(port, Frames.login().query("SELECT big;".repeat(100)).add('X'))) {
      Await.until(() -> port.bufferedBytes() > 16 << 10);
      connect(port, "db").close();
      assertThat(aurora.calls).hasSizeLessThan(50);

      String answers = Frames.inShort(slow.getInputStream().readAllBytes());
      assertThat(answers)
          .isEqualTo("Z:I" + (" T" + " D".repeat(16) + " C:SELECT 16").repeat(100) + " Z:I");
      Await.until(() -> port.bufferedBytes() == 0);
    }
  }

  @Test
  void theClientThatHoldsMostIsClosedAndALongMessageIsToldItsLimit() throws Exception {
    try (PostgresPort port = open(SMALL);
        Connection bystander = connect(port, "db");
        Socket hoarder = send(port, Frames.login())) {
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 10_000; i++) {
                  Frames parse = new Frames().add('P', "s" + i, "x".repeat(100_000), (short) 0);
                  hoarder.getOutputStream().write(parse.bytes());
                }
              })
          .isInstanceOf(IOException.class);
      try (Socket large = send(port, Frames.login().query("x".repeat(8 << 20)))) {
        assertThat(Frames.inShort(large.getInputStream().readAllBytes())).isEqualTo("Z:I E:54000");
      }

      assertThat(bystander.createStatement().executeUpdate("DELETE FROM t")).isOne();
    }
  }
}
