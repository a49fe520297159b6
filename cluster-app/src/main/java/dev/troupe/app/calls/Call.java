package dev.troupe.app.calls;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * One call of an interface's method, which a node or the command itself carries out.
 *
 * @param ticket a random number by which a repeated change is recognised, or {@link #NO_TICKET}
 */
public record Call(Method method, List<Object> arguments, long ticket) {

  /** For a call that does no harm when it runs twice. */
  public static final long NO_TICKET = 0;

  /** Implements an interface by handing each call to one function. */
  public static <T> T proxy(Class<T> api, Function<Call, Object> handler) {
    InvocationHandler calls =
        (proxy, method, given) ->
            handler.apply(
                new Call(method, given == null ? List.of() : Arrays.asList(given), NO_TICKET));
    return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, calls));
  }

  /** Calls the method of this object, and throws what it throws. */
  public Object on(Object target) {
    try {
      method.setAccessible(true);
      return method.invoke(target, arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
    }
  }
}
