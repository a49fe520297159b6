package dev.troupe.tx.xa;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Wrapper;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Stands between one transaction's statements and a connection that will serve others later. It
 * refuses whatever would end the branch, also at the JDBC objects that lead back to the connection.
 */
public final class LentConnection {
  private static final int MAX_QUOTED_CHARACTERS = 60;

  /** With the driver's own interfaces, to which statements may cast an object. */
  private static final ClassValue<Class<?>[]> INTERFACES =
      new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(each -> Stream.of(each.getInterfaces()))
              .filter(each -> Modifier.isPublic(each.getModifiers()) && !each.isSealed())
              .distinct()
              .toArray(Class<?>[]::new);
        }
      };

  private final XaSession session;
  private final boolean isH2;
  private final SqlGuard sql;
  private final Connection proxy;
  private volatile boolean changed;
  private volatile boolean disconnected;
  private volatile boolean ended;
  private volatile boolean usesSavepoints;

  /** It holds even if the statements catch it: they would go on without what they have asked. */
  private volatile SQLException spoiled;

  /** H2's name for the transaction of the first write. */
  private volatile String written;

  public LentConnection(XaSession session) {
    this.session = session;
    this.isH2 = session.isH2();
    this.sql = new SqlGuard(session);
    this.proxy = (Connection) guard(session.statements());
  }

  public Connection connection() {
    return proxy;
  }

  /** Refuses all further use. False if the statements have changed a setting or found it dead. */
  boolean takeBack() {
    ended = true;
    return !changed && !disconnected;
  }

  /** Whether the driver has said so. HSQLDB still calls such a connection valid. */
  boolean isDisconnected() {
    return disconnected;
  }

  /** Throws if a call was refused, or if the database has rolled back, as at a deadlock. */
  public void requireUnspoiled() throws SQLException {
    if (spoiled != null) {
      throw spoiled;
    }
  }

  /** H2 lets a stored function commit, which no guard in front of it can see coming. */
  public boolean hasEndedEarly() {
    try {
      String now = written == null ? null : session.h2Transaction();
      return !Objects.equals(written, now)
          && (now != null || !(usesSavepoints || sql.hasSeenSavepoint()));
    } catch (SQLException broken) {
      return false; // the prepare fails too
    }
  }

  private Object guard(Object real) {
    Class<?> type = real.getClass();
    return Proxy.newProxyInstance(type.getClassLoader(), INTERFACES.get(type), new Guard(real));
  }

  private SQLException refuse(String what) {
    String quoted = what.substring(0, Math.min(what.length(), MAX_QUOTED_CHARACTERS));
    spoiled =
        new SQLException(
            "'" + quoted + "' could end the branch, but the coordinator ends the transaction",
            "2D000");
    return spoiled;
  }

  private final class Guard implements InvocationHandler {
    private final Object real;

    Guard(Object real) {
      this.real = real;
    }

    @Override
    public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
      String name = method.getName();
      Object first = arguments == null ? null : arguments[0];
      if (method.getDeclaringClass() == Object.class) {
        return name.equals("equals") ? guardsTheSame(first) : method.invoke(real, arguments);
      } else if (ended) {
        return switch (name) {
          case "isClosed" -> true;
          case "close" -> null;
          default ->
              throw new SQLException("the transaction of this connection has ended", "08003");
        };
      } else if (name.equals("unwrap")) {
        return unwrap(self, (Class<?>) first);
      } else if (name.equals("isWrapperFor") && !((Class<?>) first).isInterface()) {
        return false;
      } else if (real instanceof Connection connection && !passes(connection, name, first)) {
        return null;
      } else if (first instanceof String text && takesSql(name) && !sql.allows(text)) {
        throw refuse(text);
      }
      Object result = call(method, arguments);
      if (isH2 && written == null && name.startsWith("execute") && !name.equals("executeQuery")) {
        written = session.h2Transaction();
      }
      if (result instanceof Connection) {
        return proxy;
      }
      return result instanceof Statement
              || result instanceof ResultSet
              || result instanceof DatabaseMetaData
          ? guard(result)
          : result;
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
      try {
        return method.invoke(real, arguments);
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof SQLException failure && XaSession.isRolledBack(failure)) {
          spoiled = failure;
          written = null;
        }
        disconnected |= XaSession.isDisconnected(e.getCause());
        throw e.getCause();
      }
    }

    /** False for a call that is left out, since the driver might end the branch at it. */
    private boolean passes(Connection connection, String method, Object first) throws SQLException {
      switch (method) {
        case "close" -> {
          return false;
        }
        case "setSavepoint" -> usesSavepoints = true;
        case "commit", "rollback", "abort", "setAutoCommit" -> {
          if (!(first instanceof Savepoint) && !Objects.equals(first, false)) {
            throw refuse(method);
          }
        }
        case "setTransactionIsolation" -> {
          if (first.equals(connection.getTransactionIsolation())) {
            return false;
          } else if (sql.hasBegun()) {
            throw refuse(method);
          }
          changed = true;
        }
        default -> changed |= method.startsWith("set");
      }
      return true;
    }

    private static boolean takesSql(String method) {
      return method.startsWith("exec") || method.startsWith("prepare") || method.equals("addBatch");
    }

    private Object unwrap(Object self, Class<?> type) throws SQLException {
      if (!type.isInterface()) {
        throw new SQLException(
            "Troupe cannot guard the class " + type.getName() + ": unwrap to an interface");
      }
      return type.isInstance(self) ? self : guard(((Wrapper) real).unwrap(type));
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean guardsTheSame(Object other) {
      return other instanceof Proxy
          && Proxy.getInvocationHandler(other) instanceof Guard guard
          && guard.real == real;
    }
  }
}
