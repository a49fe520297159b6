package dev.troupe.app.calls;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** One call of an interface's method, which a node or the command itself carries out. */
public record Call(Method method, List<Object> arguments) {

  /** Implements an interface by handing each call to one function. */
  public static <T> T proxy(Class<T> api, Function<Call, Object> handler) {
    InvocationHandler calls =
        (proxy, method, given) ->
            handler.apply(new Call(method, given == null ? List.of() : Arrays.asList(given)));
    return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, calls));
  }

  /** Returns an argument that counts something, and refuses one below 0 or above the limit. */
  public static int count(int argument, int max) {
    if (argument < 0 || argument > max) {
      throw new IllegalArgumentException("a call takes 0 to " + max + " here, not " + argument);
    }
    return argument;
  }

  /** Whether the method returns a {@code Source}. Any other returns a stage. */
  public boolean streams() {
    return method.getReturnType() != CompletionStage.class;
  }

  /** The type of the stage's value, or of the source's elements. */
  Type resultType() {
    return ((ParameterizedType) method.getGenericReturnType()).getActualTypeArguments()[0];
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
