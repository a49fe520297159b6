package dev.troupe.tx;

import dev.troupe.tx.sim.World;
import dev.troupe.tx.xa.BranchXid;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * A database that outlives all nodes, and has branches but no rows. It loses calls and answers, and
 * its administrator ends branches by hand.
 */
final class SimXaDatabase {

  /** What the database knows of a branch that was ended by hand. */
  enum Memory {
    /** Nothing, like H2. */
    NONE,
    /** The outcome, by the transaction's number, like PostgreSQL. */
    BY_RECEIPT,
    /** The heuristic decision, until xa_forget. */
    HEURISTIC
  }

  /** One incarnation of one transaction manager. */
  record Manager(String name, int incarnation) {}

  static final class Branch {
    Xid xid;
    TxId id;

    /** The last incarnation of its own manager that has prepared or listed it. */
    Manager seenBy;

    /** Null while it is prepared. */
    Boolean committed;

    boolean byHand;
    boolean listed = true;
    boolean commitUnanswered;
  }

  private interface Calls {
    Object call(String method, Object[] arguments) throws XAException;
  }

  /** Of one pool; so few that transactions are refused. */
  static final int MAX_CONNECTIONS = 2;

  private static final double FAILING = 0.04;
  private static final double BY_HAND = 0.2;

  final Memory memory;
  final Map<TxId, Branch> branches = new TreeMap<>();
  Consumer<Branch> onForget = branch -> {};

  private final World world;
  private final Map<Manager, Integer> inUse = new HashMap<>();

  /** A receipt is a place in this list, from 1. */
  private final List<TxId> receipts = new ArrayList<>();

  SimXaDatabase(World world, Memory memory) {
    this.world = world;
    this.memory = memory;
  }

  XADataSource sourceFor(Manager manager) {
    return stub(XADataSource.class, (method, arguments) -> new Session(manager).connection());
  }

  private void endByHand(Branch branch) {
    if (branch.committed == null) {
      world.count("branches ended by hand");
      branch.byHand = true;
      branch.committed = world.sim.random().nextInt(3) == 0;
      branch.listed = memory == Memory.HEURISTIC;
    }
  }

  private static TxId idOf(Object xid) {
    return BranchXid.parse((Xid) xid, Ledgers.NAME).orElseThrow().id();
  }

  private static <T> T stub(Class<T> type, Calls calls) {
    return type.cast(
        Proxy.newProxyInstance(
            SimXaDatabase.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> calls.call(method.getName(), arguments)));
  }

  private final class Session {
    private final Manager manager;

    /** From its start until it has ended in this session. */
    private TxId started;

    private boolean prepared;
    private boolean closed;

    /** The database has dropped it. */
    private boolean broken;

    Session(Manager manager) {
      this.manager = manager;
    }

    XAConnection connection() {
      return stub(
          XAConnection.class,
          (method, arguments) ->
              switch (method) {
                case "getConnection" -> stub(Connection.class, this::jdbc);
                case "getXAResource" -> stub(XAResource.class, this::unreliably);
                case "close" -> close();
                default -> null;
              });
    }

    private Object close() {
      leave();
      closed = true;
      return null;
    }

    private void start(TxId id) {
      world.require(started == null, "a connection has one branch at a time", id);
      int working = inUse.merge(manager, 1, Integer::sum);
      world.require(working <= MAX_CONNECTIONS, "a pool keeps its limit", id);
      if (prepared) {
        world.count("connections used again");
      }
      started = id;
      prepared = false;
    }

    private void leave() {
      if (started != null) {
        inUse.merge(manager, -1, Integer::sum);
      }
      started = null;
    }

    /** Of the connection, its description and its statements. */
    private Object jdbc(String method, Object[] arguments) {
      return switch (method) {
        case "getMetaData" -> stub(DatabaseMetaData.class, this::jdbc);
        case "createStatement" -> stub(Statement.class, this::jdbc);
        case "prepareStatement" ->
            stub(PreparedStatement.class, (call, any) -> jdbc(call, arguments));
        case "getDatabaseProductName" -> memory == Memory.BY_RECEIPT ? "PostgreSQL" : "other";
        case "getDatabaseMajorVersion" -> 15;
        case "isValid" -> !broken;
        case "executeQuery" -> {
          String value = query((String) arguments[0]);
          yield stub(ResultSet.class, (call, any) -> call.equals("next") ? true : value);
        }
        default -> null;
      };
    }

    private String query(String sql) {
      if (sql.contains("txid_current")) {
        receipts.add(started);
        return String.valueOf(receipts.size());
      }
      Branch branch = branches.get(receipts.get(Integer.parseInt(sql.replaceAll("\\D", "")) - 1));
      return branch.committed == null ? "in progress" : branch.committed ? "committed" : "aborted";
    }

    private Object unreliably(String method, Object[] arguments) throws XAException {
      world.require(!closed, "nobody uses a connection that is closed", method);
      if (!broken && world.sim.random().nextDouble() >= FAILING) {
        return xa(method, arguments);
      }
      if (method.equals("commit")) {
        branches.get(idOf(arguments[0])).commitUnanswered = true;
      }
      if (!broken && !method.equals("recover") && world.sim.random().nextBoolean()) {
        xa(method, arguments);
      }
      broken |= world.sim.random().nextBoolean();
      throw new XAException(XAException.XAER_RMFAIL);
    }

    private Object xa(String method, Object[] arguments) throws XAException {
      switch (method) {
        case "start" -> start(idOf(arguments[0]));
        case "prepare" -> {
          prepare((Xid) arguments[0]);
          prepared = true;
          return XAResource.XA_OK;
        }
        case "recover" -> {
          List<Branch> listed = branches.values().stream().filter(one -> one.listed).toList();
          listed.stream().filter(this::owns).forEach(own -> own.seenBy = manager);
          return listed.stream().map(branch -> branch.xid).toArray(Xid[]::new);
        }
        case "commit", "rollback" -> {
          boolean isOwn = idOf(arguments[0]).equals(started);
          if (!isOwn || prepared) {
            end(find(arguments[0]), method.equals("commit"));
          }
          if (isOwn) {
            leave();
          }
        }
        case "forget" -> {
          Branch branch = find(arguments[0]);
          onForget.accept(branch);
          branch.listed = false;
        }
        default -> {}
      }
      return null;
    }

    private void prepare(Xid xid) {
      Branch branch = new Branch();
      branch.xid = xid;
      branch.id = idOf(xid);
      branch.seenBy = manager;
      branches.put(branch.id, branch);
      if (world.sim.random().nextDouble() < BY_HAND) {
        int bound = 1 << world.sim.random().nextInt(11);
        world.sim.schedule(
            Duration.ofMillis(world.sim.random().nextInt(bound)), () -> endByHand(branch));
      }
    }

    private void end(Branch branch, boolean commit) throws XAException {
      if (branch.committed != null) {
        throw new XAException(branch.committed ? XAException.XA_HEURCOM : XAException.XA_HEURRB);
      }
      branch.committed = commit;
      branch.listed = false;
    }

    private Branch find(Object xid) throws XAException {
      Branch branch = branches.get(idOf(xid));
      if (branch == null || !branch.listed || !branch.xid.equals(xid)) {
        throw new XAException(XAException.XAER_NOTA);
      }
      world.require(owns(branch), "a manager ends only its own branches", branch.id);
      return branch;
    }

    private boolean owns(Branch branch) {
      return branch.seenBy.name().equals(manager.name());
    }
  }
}
