package dev.troupe.zookeeper;

import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Model;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import java.util.List;

/**
 * Znodes whose history is judged from outside, by a search that knows nothing of logs and zxids:
 * writes with versions, and reads that must be linearizable.
 */
final class Registers {
  private static final List<String> PATHS = List.of("/r1", "/r2", "/r3");

  private record Value(String text, int version) {}

  private record Make(String text) {}

  private record Put(String text, int version) {}

  private record Get() {}

  private static final Value ABSENT = new Value("", -1);

  private static final class Rules implements Model<Value> {
    @Override
    public Value initial() {
      return ABSENT;
    }

    @Override
    public boolean isQuery(Object input) {
      return input instanceof Get;
    }

    @Override
    public Step<Value> apply(Value state, Object input) {
      if (input instanceof Make make) {
        return state.equals(ABSENT)
            ? new Step<>(new Value(make.text(), 0), 0)
            : new Step<>(state, ErrorCode.NODE_EXISTS);
      } else if (state.equals(ABSENT)) {
        return new Step<>(state, ErrorCode.NO_NODE);
      } else if (input instanceof Put put) {
        return put.version() == -1 || put.version() == state.version()
            ? new Step<>(new Value(put.text(), state.version() + 1), state.version() + 1)
            : new Step<>(state, ErrorCode.BAD_VERSION);
      }
      return new Step<>(state, state);
    }
  }

  private final ZooKeeperWorld world;
  private final History history = new History();

  Registers(ZooKeeperWorld world) {
    this.world = world;
  }

  /** Reads one. A client that may write then makes it, or changes it. */
  void use(SimClient client, boolean writes) {
    String path = world.anyOf(PATHS);
    History.Operation get = history.invoke(client.name, path, new Get(), world.now());
    if (!world.linearizableReads) {
      client.ask(new Request.Sync(path));
    }
    client.ask(
        new Request.GetData(path, false),
        response -> {
          get.ok(outputOf(response), world.now());
          if (writes) {
            write(client, path, response);
          }
        });
  }

  private void write(SimClient client, String path, Response read) {
    String text = "v" + history.size();
    Object input = new Make(text);
    Request request = Workload.create(path, text, Request.CreateMode.PERSISTENT, -1, true);
    if (read instanceof Response.Data data) {
      int version = world.oneIn(4) ? -1 : data.stat().version();
      input = new Put(text, version);
      request = new Request.SetData(path, TraceText.bytes(text), version);
    }
    History.Operation write = history.invoke(client.name, path, input, world.now());
    client.ask(request, response -> write.ok(outputOf(response), world.now()));
  }

  private static Object outputOf(Response response) {
    if (response instanceof Response.Data data) {
      return new Value(TraceText.text(data.data()), data.stat().version());
    } else if (response instanceof Response.Status status) {
      return status.stat().version();
    } else if (response instanceof Response.Created created) {
      return created.stat().version();
    }
    return ((Response.Failed) response).code();
  }

  void judge() {
    Linearizability.violation(history, new Rules())
        .ifPresent(example -> world.sim.found("registers are linearizable", example));
  }
}
