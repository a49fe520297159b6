package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.scratch.FileBytes;
import dev.troupe.mapreduce.scratch.ShortPath;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.TaskStatus;
import dev.troupe.mapreduce.task.limits.Container;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.sandbox.Sandbox;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** A child JVM as its node sees it. It runs one task at a time. */
final class ChildProcess {

  /** Begins the name of a sandboxed JVM's folder. */
  static final String SANDBOX = "sandbox-";

  private static final String TEMPORARY = "tmp";

  /** Of a sandboxed JVM's answer, whose counters and trace travel in the worker's reports. */
  private static final int MAX_ANSWER_BYTES = 1 << 20;

  private final ProcessGroup group;
  private final Container container;
  private final Path folder;
  private final int heapMegabytes;
  private final Supplier<TaskStatus> status;
  private final Optional<SandboxedChild> sandboxed;
  private final ChildSocket socket;
  private final FutureTask<SocketChannel> connection;
  private Frames.Reader<ChildAnswer> answers;
  private Frames.Writer<ChildOrder> orders;
  private volatile boolean listening;

  private ChildProcess(
      ProcessGroup group,
      Container container,
      Path folder,
      int heapMegabytes,
      Supplier<TaskStatus> status,
      ChildSocket socket,
      Optional<Sandbox> sandbox) {
    this.group = group;
    this.container = container;
    this.folder = folder;
    this.heapMegabytes = heapMegabytes;
    this.status = status;
    this.socket = socket;
    this.connection = new FutureTask<>(socket::accept);
    this.sandboxed = sandbox.map(it -> new SandboxedChild(it, group.leader()));
  }

  /**
   * Starts a JVM with a new folder in this one, and does not wait for it.
   *
   * @param warmUp whether it has time to load the engine's classes before its first task
   */
  static ChildProcess start(
      ChildCommand command,
      ChildDemand demand,
      boolean warmUp,
      Path parent,
      Optional<Sandboxes> sandboxes,
      Containers containers)
      throws IOException {
    boolean confined = demand.user().isPresent();
    if (confined && (sandboxes.isEmpty() || ProcessGroup.NEW_SESSION.isEmpty())) {
      throw new IOException("a user's job needs a sandbox, in a session of its own");
    }
    int heap = demand.heapMegabytes();
    Path folder = Files.createTempDirectory(parent, confined ? SANDBOX : "child-"); // with mode 700
    ChildSocket socket = null;
    Container container = null;
    Optional<Sandbox> sandbox = Optional.empty();
    try {
      socket = ChildSocket.open(folder);
      container = containers.create();
      ProcessBuilder builder;
      Supplier<TaskStatus> status;
      if (confined) {
        sandbox = Optional.of(sandboxes.get().create(folder, demand.network()));
        status = sandbox.get()::status;
        builder = command.builder(heap, warmUp, Sandbox.TEMPORARY, Sandbox.STATUS, Sandbox.SOCKET);
        builder.command(container.inSandbox(builder.command()));
        sandbox.get().confine(builder, command.files(), socket.path());
      } else {
        Path temporary = ShortPath.to(Files.createDirectory(folder.resolve(TEMPORARY)));
        Path statusFile = Files.write(folder.resolve("status"), new byte[TaskStatus.BYTES]);
        TaskStatus mapped = map(statusFile);
        status = () -> mapped;
        builder = command.builder(heap, warmUp, temporary, statusFile, socket.path());
      }
      ProcessGroup group = ProcessGroup.start(builder, ProcessGroup.NEW_SESSION, container);
      group.leader().getOutputStream().close(); // a program that inherits it must not wait for it
      ChildProcess child =
          new ChildProcess(group, container, folder, heap, status, socket, sandbox);
      Daemons.start("troupe-task-start", child.connection);
      var unused = group.leader().onExit().thenRun(socket::close);
      return child;
    } catch (IOException e) {
      if (socket != null) {
        socket.close();
      }
      if (container != null) {
        container.close();
      }
      if (sandbox.isPresent()) {
        sandbox.get().close();
      }
      Folders.delete(folder);
      throw e;
    }
  }

  /** The status in this file, which node and child both have in memory. */
  static TaskStatus map(Path statusFile) throws IOException {
    try (FileChannel file =
        FileChannel.open(statusFile, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return new TaskStatus(file.map(FileChannel.MapMode.READ_WRITE, 0, TaskStatus.BYTES));
    }
  }

  int heapMegabytes() {
    return heapMegabytes;
  }

  Container container() {
    return container;
  }

  TaskStatus status() {
    return status.get();
  }

  /** A JVM serves either administrators or one user, the first whose task it gets. */
  boolean suits(ChildDemand demand) {
    return heapMegabytes == demand.heapMegabytes()
        && sandboxed.map(it -> it.suits(demand)).orElse(demand.user().isEmpty());
  }

  ChildProcess claim(ChildDemand demand) {
    sandboxed.ifPresent(it -> it.claim(demand.user().orElseThrow()));
    return this;
  }

  Optional<Sandbox> sandbox() {
    return sandboxed.map(SandboxedChild::sandbox);
  }

  /** From now on what it prints goes to this log; more than the limit ends it. */
  AttemptOutput printTo(AttemptOutput.Log log, long limit) {
    return AttemptOutput.start(group.leader().getInputStream(), log, limit, this::kill);
  }

  /** Has a task run, and waits for its end. Fails if the process ends, or talks nonsense. */
  ChildAnswer run(ChildOrder order) throws IOException {
    connect();
    return sandboxed.isPresent() ? sandboxed.get().run(order, this::exchange) : exchange(order);
  }

  private ChildAnswer exchange(ChildOrder order) throws IOException {
    send(order);
    listening = true;
    ChildAnswer answer = answers.read();
    listening = false;
    return answer;
  }

  /**
   * Has it unload its job, and waits. Names what the job has left; without that the JVM can serve
   * another job.
   */
  Optional<String> unload(ChildOrder order) throws IOException {
    Optional<String> left = exchange(order).fault().map(Fault::text);
    if (sandboxed.isPresent()) {
      sandboxed.get().sandbox().forgetJob();
    }
    InputStream printed = group.leader().getInputStream();
    boolean isSilent = printed.available() == 0; // else the next job's log would begin with it
    return left.or(
        () -> Optional.of("a file, a program or output").filter(any -> !isSilent || !isClean()));
  }

  private void send(ChildOrder order) throws IOException {
    connect();
    orders.write(order);
  }

  private void connect() throws IOException {
    if (orders == null) {
      SocketChannel channel = channel();
      orders = new Frames.Writer<>(channel, ChildOrder.class);
      answers = new Frames.Reader<>(channel, ChildAnswer.class);
      sandboxed.ifPresent(any -> answers.limitTo(MAX_ANSWER_BYTES));
    }
  }

  private SocketChannel channel() throws IOException {
    try {
      return connection.get();
    } catch (ExecutionException e) {
      throw new IOException("the JVM has not connected", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Asks it to tell where it is, and to end; false if it cannot be asked. */
  boolean giveUp(ChildOrder order) {
    if (!listening) {
      return false;
    }
    try {
      orders.write(order);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  boolean hasStarted() {
    return connection.isDone();
  }

  boolean isAlive() {
    return group.leader().isAlive();
  }

  /**
   * Whether its tasks have left no running program and no temporary file. Those cannot be removed
   * from a JVM that goes on, as static fields of the job may refer to them.
   */
  boolean isClean() {
    if (container.isDemoted()) {
      return false;
    } else if (sandboxed.isPresent()) {
      return sandboxed.get().isClean(group.programs());
    }
    String[] files = folder.resolve(TEMPORARY).toFile().list();
    return files != null && files.length == 0 && group.programs().isEmpty();
  }

  /** The bytes in its folder, and in the unlinked files that it and its programs keep open. */
  long temporaryBytes() {
    FileBytes bytes =
        sandbox().map(Sandbox::bytes).orElseGet(() -> new FileBytes().addFolder(folder));
    group.members().forEach(process -> bytes.addUnlinked(process.pid(), folder));
    return bytes.sum();
  }

  void suspend(boolean suspended) {
    group.suspend(suspended);
  }

  /** Ends it at once, with all programs that it has started. */
  void kill() {
    group.kill();
  }

  /** The same, and waits; its exit code, or -1 if it does not end. */
  int end() {
    group.kill();
    return group.awaitEnd();
  }

  /** Ends it if it still lives, and deletes its files. */
  void close() throws IOException {
    end();
    container.close();
    socket.close();
    try {
      channel().close();
    } catch (IOException neverConnected) {
      // Then there is nothing to close.
    }
    if (sandboxed.isPresent()) {
      sandboxed.get().close();
    }
    Folders.delete(folder);
  }
}
