import com.spotify.folsom.MemcacheClient;
import com.spotify.folsom.MemcacheClientBuilder;
import com.spotify.folsom.MemcacheStatus;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Folsom on both protocols. It hashes its keys over the ports in the arguments. */
final class Folsom {
  private Folsom() {}

  public static void main(String[] ports) throws Exception {
    var text = builder(ports).connectAscii();
    var binary = builder(ports).connectBinary();
    try {
      check(text, "text");
      check(binary, "binary");
      expect(42L, text.incr("binary41", 1));
      expect(43L, binary.incr("binary41", 1, 0, 600));
    } finally {
      text.shutdown();
      binary.shutdown();
    }
    System.out.println("Folsom: passes");
  }

  private static MemcacheClientBuilder<String> builder(String[] ports) {
    var builder = MemcacheClientBuilder.newStringClient().withRequestTimeoutMillis(60_000);
    for (String port : ports) {
      builder.withAddress("127.0.0.1", Integer.parseInt(port));
    }
    return builder;
  }

  private static void check(MemcacheClient<String> client, String name) throws Exception {
    client.awaitFullyConnected(60, TimeUnit.SECONDS);
    List<String> values = IntStream.range(0, 500).mapToObj(Integer::toString).toList();
    values.stream()
        .map(value -> client.set(name + value, value, 600))
        .toList() // so that all are under way at once
        .forEach(stored -> expect(MemcacheStatus.OK, stored));
    expect(values, client.get(values.stream().map(value -> name + value).toList()));
    String key = name + 1;
    long token = client.casGet(key).toCompletableFuture().join().getCas();
    expect(MemcacheStatus.OK, client.set(key, "a", 600, token));
    expect(MemcacheStatus.KEY_EXISTS, client.set(key, "b", 600, token));
    expect(MemcacheStatus.OK, client.append(key, "z"));
    expect(MemcacheStatus.OK, client.prepend(key, "0"));
    expect(MemcacheStatus.OK, client.touch(key, 60));
    expect("0az", client.get(key));
    expect(MemcacheStatus.OK, client.delete(key));
    expect(null, client.get(key));
  }

  private static void expect(Object due, CompletionStage<?> call) {
    Object answer = call.toCompletableFuture().join();
    if (!Objects.equals(due, answer)) {
      throw new AssertionError(answer + " in place of " + due);
    }
  }
}
