package dev.troupe.gfs.webhdfs;

import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.gfs.FileChunk;
import dev.troupe.net.tls.PemFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.fs.BlockLocation;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FsShell;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DFSUtilClient;
import org.apache.hadoop.hdfs.protocol.DSQuotaExceededException;
import org.apache.hadoop.hdfs.protocol.LocatedBlocks;
import org.apache.hadoop.hdfs.protocol.NSQuotaExceededException;
import org.apache.hadoop.hdfs.protocol.SnapshotAccessControlException;
import org.apache.hadoop.hdfs.web.JsonUtilClient;
import org.apache.hadoop.security.AccessControlException;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.security.token.Token;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the contract tests leave out, through Hadoop's own client on three nodes. */
@Tag("slow")
@Timeout(120)
@Tag("cluster")
class HadoopClientTest {

  private static final java.nio.file.Path PEM =
      java.nio.file.Path.of("../../foundation/net/src/test/resources/dev/troupe/net/tls");
  private static final String TOKEN = "only-for-this-test";

  @TempDir static java.nio.file.Path folder;
  private static Nodes nodes;
  private static FileSystem fs;

  @BeforeAll
  static void start() throws IOException {
    nodes = new Nodes(3);
    fs = HadoopClients.of(HadoopClients.uri(nodes.port(0)), "alice", Map.of());
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  static Path write(FileSystem to, String name, byte[] bytes, int replicas, int blockSize)
      throws IOException {
    Path path = new Path(name);
    try (OutputStream out = to.create(path, true, 4096, (short) replicas, blockSize)) {
      out.write(bytes);
    }
    return path;
  }

  private static Path write(String name, String text) throws IOException {
    return write(fs, name, text.getBytes(UTF_8), 3, 1024);
  }

  private static String read(FileSystem from, Path path) throws IOException {
    try (InputStream in = from.open(path)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void quotasAreSetShownAndExceededAsInHdfs() throws IOException {
    Path limited = write("/limited/a", "0123456789").getParent();
    fs.setQuota(limited, 3, Long.MAX_VALUE);
    fs.setQuota(limited, Long.MAX_VALUE, 50);

    assertThat(fs.getContentSummary(limited).getSpaceQuota()).isEqualTo(50);
    assertThat(fs.getQuotaUsage(limited).getQuota()).isEqualTo(3);
    assertThat(fs.getQuotaUsage(limited).getSpaceConsumed()).isEqualTo(30);
    assertThatThrownBy(() -> write("/limited/b", "0123456789"))
        .isInstanceOf(DSQuotaExceededException.class)
        .hasMessageContaining("/limited is 50 bytes");
    assertThatThrownBy(() -> fs.mkdirs(new Path("/limited/b/c")))
        .isInstanceOf(NSQuotaExceededException.class);
    assertThatThrownBy(() -> fs.createSnapshot(limited, "s"))
        .isInstanceOf(NSQuotaExceededException.class);
  }

  @Test
  void aReaderIsSentToTheHolderOfItsChunkUnlessThatHasFailedIt() throws IOException {
    byte[] bytes = bytes(9 << 20);
    Path path = write(fs, "/spread", bytes, 1, 1 << 20);
    try (InputStream in = fs.open(path)) {
      assertThat(Arrays.mismatch(in.readAllBytes(), bytes)).isEqualTo(-1);
    }
    for (FileChunk chunk : await(nodes.gfs().locations("/spread"))) {
      int holder = Integer.parseInt(chunk.nodes().get(0).substring(1)) - 1;
      WebHdfsServer other = nodes.port((holder + 1) % 3);
      URI url = Nodes.url(nodes.port(holder));
      String open = "GET /spread?op=OPEN&offset=" + chunk.offset();

      assertThat(Wire.ask(other, open).header("Location")).startsWith(url + "/");
      assertThat(
              Wire.ask(other, open + "&excludedatanodes=" + url.getAuthority()).header("Location"))
          .startsWith("http://localhost/");
    }
  }

  @Test
  void blockLocationsCoverTheRangeInBothForms() throws Exception {
    Path path = write(fs, "/blocks", bytes(4000), 3, 1024);

    BlockLocation[] blocks = fs.getFileBlockLocations(path, 2047, 1 << 20);

    assertThat(blocks).extracting(BlockLocation::getOffset).containsExactly(1024L, 2048L, 3072L);
    assertThat(blocks[2].getLength()).isEqualTo(928);
    assertThat(blocks[0].getNames()).hasSize(3).doesNotHaveDuplicates();
    assertThat(fs.getFileBlockLocations(path, 1024, 1024)).hasSize(1);
    assertThat(fs.getFileBlockLocations(path, 5000, 1)).isEmpty();
    String older = Wire.ask(nodes.port(1), "GET /blocks?op=GET_BLOCK_LOCATIONS&offset=2047").body();
    // The client parses this form only where a server lacks the newer one.
    var parse = JsonUtilClient.class.getDeclaredMethod("toLocatedBlocks", Map.class);
    parse.setAccessible(true);
    Object parsed = parse.invoke(null, new ObjectMapper().readValue(older, Map.class));
    assertThat(DFSUtilClient.locatedBlocks2Locations((LocatedBlocks) parsed))
        .extracting(Object::toString)
        .containsExactly(Stream.of(blocks).map(Object::toString).toArray(String[]::new));
  }

  @Test
  void aFolderOfSeveralPagesIsListedWholeAndInBatches() throws IOException {
    List<String> names =
        IntStream.range(1000, 1000 + 2 * Responses.PAGE).mapToObj(i -> "n+" + i).toList();
    await(
        Source.from(names)
            .mapAsync(100, name -> nodes.gfs().mkdirs("/many/" + name))
            .run(nodes.system()));

    assertThat(fs.listStatus(new Path("/many")))
        .extracting(it -> it.getPath().getName())
        .isEqualTo(names);
    List<String> batched = new ArrayList<>();
    for (var all = fs.listStatusIterator(new Path("/many")); all.hasNext(); ) {
      batched.add(all.next().getPath().getName());
    }
    assertThat(batched).isEqualTo(names);
  }

  @Test
  void aSnapshotStaysWhileItsFilesChange() throws IOException {
    Path folder = new Path("/kept");
    Path file = write("/kept/a", "first");
    Path snapshot = fs.createSnapshot(folder, "one");
    try (OutputStream out = fs.append(file)) {
      out.write(" second".getBytes(UTF_8));
    }
    fs.concat(file, new Path[] {write("/kept/b", " third")});
    assertThat(fs.truncate(file, 15)).isTrue();

    assertThat(read(fs, file)).isEqualTo("first second th");
    assertThat(fs.listStatus(folder)).hasSize(1);
    assertThat(snapshot).hasToString("/kept/.snapshot/one");
    assertThatThrownBy(() -> fs.delete(snapshot, true))
        .isInstanceOf(SnapshotAccessControlException.class);
    fs.renameSnapshot(folder, "one", "two");
    fs.delete(file, false);
    assertThat(read(fs, new Path("/kept/.snapshot/two/a"))).isEqualTo("first");
    fs.deleteSnapshot(folder, "two");
    assertThat(fs.listStatus(new Path("/kept/.snapshot"))).isEmpty();
  }

  @Test
  void hadoopsShellSetsAndShowsAttributes() throws Exception {
    Path file = write("/shell/f", "x".repeat(100));
    assertThat(fs.getFileStatus(file).getOwner()).isEqualTo("alice");
    fs.setTimes(file, 7000, 8000);
    fs.setOwner(file, System.getProperty("user.name"), null);
    for (String command :
        List.of("-chmod 640", "-chown bob:staff", "-ls", "-count -q", "-df", "-stat")) {
      String[] words = (command + " " + fs.makeQualified(file)).split(" ", -1);
      assertThat(new FsShell(fs.getConf()).run(words)).as(command).isZero();
    }
    assertThatThrownBy(() -> fs.setReplication(file, (short) 2))
        .isInstanceOf(AccessControlException.class);
    assertThat(Wire.ask(nodes.port(2), "PUT /shell/f?op=SETREPLICATION&replication=2").status())
        .isEqualTo(200);

    assertThat(fs.getFileStatus(file))
        .extracting("owner", "group", "permission", "modificationTime", "accessTime", "replication")
        .containsExactly("bob", "staff", new FsPermission("640"), 7000L, 8000L, (short) 2);
    assertThat(fs.getContentSummary(file.getParent()).getSpaceConsumed()).isEqualTo(200);
    assertThat(fs.getStatus().getRemaining()).isPositive().isLessThan(Long.MAX_VALUE);
  }

  @Test
  void anotherUserIsHeldToThePermissions() throws IOException {
    Path home = new Path("/home");
    fs.mkdirs(home);
    Path file = write("/home/deep/er/f", "hers");
    FileSystem bob = HadoopClients.of(fs.getUri(), "bob", Map.of());

    assertThat(read(bob, file)).isEqualTo("hers");
    assertThatThrownBy(() -> bob.append(file))
        .hasMessageContaining("bob may not write /home/deep/er/f");
    assertThatThrownBy(() -> bob.mkdirs(new Path("/home/a/b")))
        .isInstanceOf(AccessControlException.class);
    assertThatThrownBy(() -> bob.setOwner(home, "bob", null))
        .isInstanceOf(AccessControlException.class);
    fs.setPermission(home, new FsPermission("700"));
    assertThatThrownBy(() -> bob.getFileStatus(file))
        .hasMessageContaining("bob may not enter /home ");
  }

  /** The values are those of HDFS 3.5; the comparison of the contracts checks them there. */
  static void assertChecksums(FileSystem of) throws IOException {
    List<String> sums = new ArrayList<>();
    for (int length : List.of(0, 700, 1024, 2048, 4100)) {
      sums.add(of.getFileChecksum(write(of, "/sum" + length, bytes(length), 3, 1024)).toString());
    }
    assertThat(sums)
        .containsExactly(
            "MD5-of-0MD5-of-0CRC32:70bc8f4b72a86921468bf8e8441dce51",
            "MD5-of-0MD5-of-512CRC32C:93e3ec66b1bf7b10c4a292f2ca74b989",
            "MD5-of-0MD5-of-512CRC32C:ec31638113b622ee2ec28b65bea95460",
            "MD5-of-2MD5-of-512CRC32C:8331bca2b4266d7f6314df66611b7b6a",
            "MD5-of-2MD5-of-512CRC32C:a4819601449bcda6128a96624635c283");
  }

  @Test
  void checksumsAreThoseOfHdfs() throws IOException {
    assertChecksums(fs);
  }

  /** A port with TLS on n1. */
  private static URI securePort(String keys, Optional<java.nio.file.Path> clientCa)
      throws Exception {
    PemFiles files = new PemFiles(PEM.resolve("localhost.pem"), PEM.resolve("ec.key"), clientCa);

    return URI.create("swebhdfs://localhost:" + nodes.open("n1", keys, Optional.of(files)).port());
  }

  private static String tokenFile() throws IOException {
    return "token-file = \"" + Files.writeString(folder.resolve("token"), TOKEN + "\n") + "\"";
  }

  /** Hadoop's settings for a client that trusts the port, and shows this certificate, if any. */
  private static Map<String, String> tlsOfClient(String certificate) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("port", certificate("localhost.pem"));
    if (!certificate.isEmpty()) {
      String key = Files.readString(PEM.resolve("ec.key")).replaceAll("-----.*|\\s", "");
      store.setKeyEntry(
          "own",
          KeyFactory.getInstance("EC")
              .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key))),
          TOKEN.toCharArray(),
          new Certificate[] {certificate(certificate)});
    }
    java.nio.file.Path file = folder.resolve("store-" + certificate);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, TOKEN.toCharArray());
    }
    return Map.of(
        "hadoop.ssl.require.client.cert", Boolean.toString(!certificate.isEmpty()),
        "ssl.client.truststore.location", file.toString(),
        "ssl.client.truststore.password", TOKEN,
        "ssl.client.keystore.location", file.toString(),
        "ssl.client.keystore.password", TOKEN);
  }

  private static Certificate certificate(String name) throws Exception {
    try (InputStream in = Files.newInputStream(PEM.resolve(name))) {
      return CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  @Test
  void aCertificateOfTheAuthorityLetsAClientIn() throws Exception {
    java.nio.file.Path ca = PEM.resolve("ca.pem");
    URI port = securePort("client-ca = \"" + ca + "\"", Optional.of(ca));
    FileSystem known = HadoopClients.of(port, "carol", tlsOfClient("ec.pem"));
    String text = "secret".repeat(200_000);

    Path path = write(known, "/by-certificate", text.getBytes(UTF_8), 3, 1 << 20);

    assertThat(read(known, path).equals(text)).isTrue();
    for (String other : List.of("", "stranger.pem", "expired.pem")) {
      FileSystem unknown = HadoopClients.of(port, "carol", tlsOfClient(other));
      assertThatThrownBy(() -> unknown.open(path)).as(other).isInstanceOf(IOException.class);
    }
  }

  @Test
  void theTokenLetsAClientInAsAHeaderOrAsADelegationToken() throws Exception {
    WebHdfsServer plain = nodes.open(tokenFile());
    URI port = securePort(tokenFile(), Optional.empty());
    String ask = "GET /?op=GETDELEGATIONTOKEN&user.name=dora&service=127.0.0.1:" + port.getPort();
    assertThat(Wire.ask(plain, ask).error()).isEqualTo("401 SecurityException");
    assertThat(Wire.ask(plain, ask, "Authorization: Bearer x" + TOKEN).status()).isEqualTo(401);
    String forged = new DelegationToken("dora", new byte[32]).encode("", "");
    assertThat(Wire.ask(plain, ask + "&delegation=" + forged).status()).isEqualTo(401);

    var token = new Token<>();
    token.decodeFromUrlString(
        Wire.ask(plain, ask, "Authorization: Bearer " + TOKEN)
            .json()
            .at("/Token/urlString")
            .asText());
    token.setKind(
        new org.apache.hadoop.io.Text("SWEBHDFS delegation")); // a port with TLS issues this
    UserGroupInformation dora = UserGroupInformation.createRemoteUser("any");
    dora.addToken(token);
    FileSystem known = HadoopClients.of(port, dora, tlsOfClient(""));

    Path path = write(known, "/by-token", bytes(10), 3, 1024);
    assertThat(known.getFileStatus(path).getOwner()).isEqualTo("dora");
    assertThat(token.decodeIdentifier().getUser().getUserName()).isEqualTo("dora");
    FileSystem unknown = HadoopClients.of(port, "dora", tlsOfClient(""));
    assertThatThrownBy(() -> unknown.open(path)).isInstanceOf(AccessControlException.class);
  }
}
