package dev.troupe.tx;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;

/** Stands between one transaction's statements and a connection that will serve others later. */
final class LentConnection implements InvocationHandler {
  private final Connection real;
  private final Connection proxy;
  private final boolean guards;
  private volatile boolean changed;
  private volatile boolean ended;

  /**
   * @param guards whether the driver knows of no branch, and would let the statements end it
   */
  LentConnection(Connection real, boolean guards) {
    this.guards = guards;
    this.real = real;
    // With the driver's own interfaces, to which statements may cast it.
    Class<?>[] types =
        Stream.concat(Stream.of(Connection.class), Stream.of(real.getClass().getInterfaces()))
            .filter(type -> Modifier.isPublic(type.getModifiers()))
            .distinct()
            .toArray(Class<?>[]::new);
    this.proxy = (Connection) Proxy.newProxyInstance(real.getClass().getClassLoader(), types, this);
  }

  Connection connection() {
    return proxy;
  }

  /** Refuses all further use. False if the statements have changed a setting, or closed it. */
  boolean takeBack() {
    ended = true;
    return !changed;
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if (method.getDeclaringClass() == Object.class) {
      return name.equals("equals") ? self == arguments[0] : method.invoke(real, arguments);
    } else if (ended) {
      return switch (name) {
        case "isClosed" -> true;
        case "close" -> null;
        default -> throw new SQLException("the transaction of this connection has ended", "08003");
      };
    } else if (guards && endsTransaction(name, arguments)) {
      throw new SQLException(
          name + " is not allowed: the coordinator ends the transaction", "2D000");
    } else if ((name.startsWith("set") && !name.equals("setSavepoint"))
        || name.equals("close")
        || name.equals("abort")) {
      changed = true;
    }
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static boolean endsTransaction(String method, Object[] arguments) {
    return switch (method) {
      case "commit" -> true;
      case "rollback" -> arguments == null;
      case "setAutoCommit" -> (Boolean) arguments[0];
      default -> false;
    };
  }
}
