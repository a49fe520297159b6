package dev.troupe.bench.everyday;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.app.place.Place;
import dev.troupe.bench.everyday.PortWorks.Client;
import dev.troupe.bench.fs.Sftp;
import dev.troupe.bench.network.Login;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Properties;
import javax.net.SocketFactory;
import org.apache.sshd.sftp.client.fs.SftpFileSystem;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * Connects to the client ports of one node.
 *
 * @param login present for a cluster of {@code init}, whose ports demand it and TLS
 */
record PortClients(Place node, Optional<Login> login) {

  private static final int LIMIT_MILLIS = 30_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The counter changes a page each time, or SQLite would have nothing to commit. */
  private static final String UPDATE = "UPDATE kept SET v = ?, writes = writes + 1";

  private static final String SELECT = "SELECT v FROM kept";

  private String address(String port) {
    return node.host() + ":" + node.port(port);
  }

  @SuppressWarnings("deprecation") // Jedis' newer options take no SSLContext.
  Client redis() {
    var config =
        DefaultJedisClientConfig.builder().serverDefaultProtocol().timeoutMillis(LIMIT_MILLIS);
    login.ifPresent(
        it -> config.ssl(true).sslSocketFactory(it.tls().getSocketFactory()).password(it.secret()));
    Jedis jedis = new Jedis(HostAndPort.from(address("redis")), config.build());
    byte[] key = {'k'};
    return new Client(value -> jedis.set(key, value), () -> jedis.get(key), jedis);
  }

  Client zooKeeper() throws IOException, InterruptedException {
    ZKClientConfig config = new ZKClientConfig();
    if (login.isPresent()) {
      config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
      config.setProperty(
          ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET,
          "org.apache.zookeeper.ClientCnxnSocketNetty");
      config.setProperty("zookeeper.ssl.trustStore.location", login.get().authority().toString());
    }
    ZooKeeper client = new ZooKeeper(address("zookeeper"), LIMIT_MILLIS, event -> {}, config);
    login.ifPresent(it -> client.addAuthInfo("digest", bytes(it.user() + ":" + it.secret())));
    try {
      client.create("/k", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException e) {
      client.close();
      throw new IOException(e);
    }
    return new Client(
        value -> client.setData("/k", value, -1), () -> client.getData("/k", false, null), client);
  }

  Client memcached() throws IOException {
    Socket socket =
        login
            .map(it -> (SocketFactory) it.tls().getSocketFactory())
            .orElse(SocketFactory.getDefault())
            .createSocket(node.host(), node.port("memcached"));
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(LIMIT_MILLIS);
    InputStream in = new BufferedInputStream(socket.getInputStream());
    if (login.isPresent()) {
      set(socket, in, bytes(login.get().user() + " " + login.get().secret()));
    }
    return new Client(
        value -> set(socket, in, value),
        () -> {
          socket.getOutputStream().write(bytes("get k\r\n"));
          byte[] value = in.readNBytes(Integer.parseInt(line(in, "VALUE k 0 ")));
          line(in, "");
          line(in, "END");
          return value;
        },
        socket);
  }

  private static void set(Socket socket, InputStream in, byte[] value) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(bytes("set k 0 0 " + value.length + "\r\n"));
    request.writeBytes(value);
    request.writeBytes(bytes("\r\n"));
    request.writeTo(socket.getOutputStream());
    line(in, "STORED");
  }

  /** Returns the rest of a line that must have this start. */
  private static String line(InputStream in, String start) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      line.append((char) next);
    }
    if (line.indexOf(start) != 0) {
      throw new IOException("expected " + start + ", but found " + line);
    }
    return line.substring(start.length()).strip();
  }

  /** Makes the table that {@link #hrana} uses too. */
  Client postgres() throws IOException {
    Properties settings = new Properties();
    settings.setProperty("user", login.map(Login::user).orElse("bench"));
    login.ifPresent(
        it -> {
          settings.setProperty("password", it.secret());
          settings.setProperty("sslmode", "verify-full");
          settings.setProperty("sslrootcert", it.authority().toString());
        });
    try {
      Connection sql =
          DriverManager.getConnection("jdbc:postgresql://" + address("sql") + "/bench", settings);
      try (Statement create = sql.createStatement()) {
        create.execute("CREATE TABLE kept (k INTEGER PRIMARY KEY, v BLOB, writes INTEGER)");
        create.execute("INSERT INTO kept VALUES (1, NULL, 0)");
      }
      PreparedStatement write = sql.prepareStatement(UPDATE);
      PreparedStatement read = sql.prepareStatement(SELECT);
      return new Client(
          value -> {
            write.setBytes(1, value);
            write.executeUpdate();
          },
          () -> {
            try (ResultSet row = read.executeQuery()) {
              return row.next() ? row.getBytes(1) : new byte[0];
            }
          },
          sql);
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  Client hrana() {
    HttpClient http = http();
    return new Client(
        value ->
            hrana(
                http,
                UPDATE,
                "{\"type\":\"blob\",\"base64\":\"%s\"}"
                    .formatted(Base64.getEncoder().encodeToString(value))),
        () -> Base64.getDecoder().decode(hrana(http, SELECT, "").at("/rows/0/0/base64").asText()),
        () -> {});
  }

  private JsonNode hrana(HttpClient http, String sql, String arguments)
      throws IOException, InterruptedException {
    String body =
        """
        {"requests":[{"type":"execute","stmt":{"sql":"%s","args":[%s]}},{"type":"close"}]}"""
            .formatted(sql, arguments);
    var request = request("hrana", "/v2/pipeline").POST(BodyPublishers.ofString(body));
    JsonNode answer = JSON.readTree(send(http, request.header("Content-Type", "application/json")));
    if (!answer.at("/results/0/type").asText().equals("ok")) {
      throw new IOException(answer.toString());
    }
    return answer.at("/results/0/response/result");
  }

  Client webHdfs() {
    HttpClient http = http();
    String file = "/webhdfs/v1/k?data=true&op=";
    return new Client(
        value ->
            send(
                http,
                request("webhdfs", file + "CREATE&overwrite=true")
                    .PUT(BodyPublishers.ofByteArray(value))),
        () -> send(http, request("webhdfs", file + "OPEN")),
        () -> {});
  }

  private HttpClient http() {
    HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    login.ifPresent(it -> http.sslContext(it.tls()));
    return http.build();
  }

  private HttpRequest.Builder request(String port, String path) {
    String scheme = login.isPresent() ? "https://" : "http://";
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(scheme + address(port) + path));
    login.ifPresent(it -> request.header("Authorization", "Bearer " + it.secret()));
    return request.timeout(Duration.ofMillis(LIMIT_MILLIS));
  }

  private static byte[] send(HttpClient http, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() >= 300) {
      throw new IOException(response + ": " + new String(response.body(), US_ASCII));
    }
    return response.body();
  }

  /** Each write is synced, as those at the other ports are. */
  Client sftp(Path scratch) throws IOException {
    Sftp sftp = new Sftp(scratch);
    Path file =
        sftp.connect(
                node.host(),
                node.port("sftp"),
                login.map(Login::user).orElse("bench"),
                login.map(Login::secret).orElse("none"))
            .resolve("k");
    return new Client(
        value -> Sftp.sync((SftpFileSystem) file.getFileSystem(), Files.write(file, value)),
        () -> Files.readAllBytes(file),
        sftp);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }
}
