package dev.troupe.craq.memcached;

import dev.troupe.craq.Key;
import dev.troupe.craq.MetaCraq;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/** The client of a user who may only read. Every call but {@code get} fails. */
interface ReadOnlyCraq extends MetaCraq {

  static ReadOnlyCraq of(MetaCraq craq) {
    InvocationHandler calls =
        (self, method, arguments) ->
            switch (method.getName()) {
              case "get" -> craq.get((Key) arguments[0]);
              case "ifToken" -> self;
              default ->
                  CompletableFuture.failedFuture(new SecurityException("this user may only read"));
            };
    return (ReadOnlyCraq)
        Proxy.newProxyInstance(
            ReadOnlyCraq.class.getClassLoader(), new Class<?>[] {ReadOnlyCraq.class}, calls);
  }
}
