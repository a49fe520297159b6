package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.typesafe.config.ConfigFactory;
import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A client that notes its calls. Each read finds {@link #value}, and each write is done. */
final class Calls {
  static final CraqCounters COUNTERS =
      new CraqCounters(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 3);
  static final Result DONE = new Result(Result.Status.DONE, 9, -1);

  final List<String> made = new CopyOnWriteArrayList<>();
  final List<CompletableFuture<Object>> answers = new CopyOnWriteArrayList<>();
  volatile byte[] value = {'v'};

  /** Off: the test completes the {@link #answers}. */
  volatile boolean atOnce = true;

  static MemcachedSettings settings(String own) {
    return MemcachedSettings.of(
        ConfigFactory.parseString("troupe.craq.memcached {" + own + "}")
            .withFallback(ConfigFactory.defaultReference()));
  }

  MetaCraq craq() {
    return (MetaCraq)
        Proxy.newProxyInstance(
            MetaCraq.class.getClassLoader(),
            new Class<?>[] {MetaCraq.class},
            (self, method, arguments) -> {
              String name = method.getName();
              made.add(
                  Arrays.stream(arguments)
                      .map(Calls::text)
                      .collect(Collectors.joining(" ", name + " ", "")));
              return name.equals("ifToken") ? self : answer(name);
            });
  }

  private CompletableFuture<Object> answer(String name) {
    CompletableFuture<Object> answer = new CompletableFuture<>();
    answers.add(answer);
    if (atOnce) {
      Object written = name.equals("flushAll") ? null : DONE;
      answer.complete(name.startsWith("get") ? Optional.of(new Item(value, -1, 0, 7)) : written);
    }
    return answer;
  }

  private static String text(Object argument) {
    Object plain = argument instanceof Key key ? key.bytes() : argument;
    return plain instanceof byte[] bytes ? new String(bytes, ISO_8859_1) : String.valueOf(plain);
  }
}
