package dev.troupe.raft.redis;

import static dev.troupe.raft.redis.CommandSpec.Immediate;
import static dev.troupe.raft.redis.CommandSpec.OnConnection;
import static dev.troupe.raft.redis.CommandSpec.OnKeys;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KeyPositions;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvParts;
import dev.troupe.raft.kv.KvSyntax;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.command.Blocking;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.syntax.Missing;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** All commands, and the way from a decoded command to what it does. */
final class CommandTable {

  private static final List<CommandSpec> ALL = new ArrayList<>();
  private static final int SIZE = 1024; // a power of two, several times the number of commands
  private static final CommandSpec[] BY_HASH = new CommandSpec[SIZE];

  static {
    KvSyntax.all().forEach(CommandTable::keys);
    transactions();
    sessions();
    connection();
    server();
  }

  private CommandTable() {}

  private static void transactions() {
    String flags = "noscript loading stale fast allow_busy transactions";
    local("multi", 1, flags, "Begins a transaction", TransactionCommands::multi);
    String slow = "noscript loading stale skip_slowlog transactions";
    local("exec", 1, slow, "Executes it", TransactionCommands::exec);
    local("discard", 1, flags, "Drops it", TransactionCommands::discard);
    OnConnection watch = TransactionCommands::watch;
    add(new CommandSpec("watch", -2, words(flags), 1, -1, 1, "On unchanged keys", watch));
    local("unwatch", 1, flags, "Whatever the keys are", TransactionCommands::unwatch);
  }

  private static void sessions() {
    local("troupe.session", -2, "fast troupe", "Opens a session", SessionCommands::open);
    local("troupe.do", -3, "write troupe", "A numbered command", SessionCommands::execute);
  }

  private static void connection() {
    immediate("ping", -1, "PONG", ConnectionCommands::ping);
    immediate("echo", 2, "Returns its argument", ConnectionCommands::echo);
    local("select", 2, "fast", "Chooses a database", ConnectionCommands::select);
    local("quit", -1, "no_auth fast", "Closes", ConnectionCommands::quit);
    local("reset", 1, "no_auth fast", "As just connected", ConnectionCommands::reset);
    local("auth", -2, "no_auth fast", "Says the password", ConnectionCommands::auth);
    local("hello", -1, "no_auth fast", "Chooses the protocol", ConnectionCommands::hello);
    local("client", -2, "fast", "About this connection", ClientCommands::client);
    local("subscribe", -2, "pubsub", "Listens to channels", Subscriptions::subscribe);
    local("unsubscribe", -1, "pubsub", "Listens no more", Subscriptions::unsubscribe);
    local("psubscribe", -2, "pubsub", "Listens to patterns", Subscriptions::subscribe);
    local("punsubscribe", -1, "pubsub", "Listens to patterns no more", Subscriptions::unsubscribe);
    local("pubsub", -2, "pubsub", "Counts subscribers", Subscriptions::describe);
  }

  private static void server() {
    local("command", -1, "loading stale admin", "All commands", ServerCommands::command);
    local("info", -1, "loading stale admin", "About this node", ServerCommands::info);
    local("role", 1, "loading stale fast admin", "Master or sentinel", SentinelCommands::role);
    local("sentinel", -2, "admin", "Where the master is", SentinelCommands::sentinel);
    local("config", -2, "admin", "GET, SET, RESETSTAT", ConfigCommands::config);
    local("troupe.backup", 3, "noscript troupe", "A page of a backup", BackupCommands::page);
    local("troupe.restore", 2, "noscript troupe", "Marks a restore", BackupCommands::mark);
    local("cluster", -2, "fast", "Where the slots are", ClusterCommands::cluster);
    local("asking", 1, "fast", "The next command is not redirected", ClusterCommands::mode);
    local("readonly", 1, "fast", "Reads are never stale", ClusterCommands::mode);
    local("readwrite", 1, "fast", "Reads are never stale", ClusterCommands::mode);
    immediate("wait", 3, "Each write has waited for a majority", ServerCommands::waitForReplicas);
  }

  private static void keys(KvSyntax.Form form) {
    OnKeys body = form.parser()::encode;
    add(
        new CommandSpec(
            form.name(),
            form.arity(),
            form.flags(),
            form.firstKey(),
            form.lastKey(),
            form.step(),
            form.summary(),
            body));
  }

  private static void local(
      String name, int arity, String flags, String summary, OnConnection body) {
    add(new CommandSpec(name, arity, words(flags), 0, 0, 0, summary, body));
  }

  private static void immediate(String name, int arity, String summary, Immediate body) {
    add(new CommandSpec(name, arity, words("fast"), 0, 0, 0, summary, body));
  }

  private static List<String> words(String flags) {
    return List.of(flags.split(" "));
  }

  private static void add(CommandSpec spec) {
    int i = spec.name().hashCode() & SIZE - 1;
    while (BY_HASH[i] != null) {
      i = i + 1 & SIZE - 1;
    }
    BY_HASH[i] = spec;
    ALL.add(spec);
  }

  static List<CommandSpec> all() {
    return Collections.unmodifiableList(ALL);
  }

  /** Null if there is no command by the name that an argument holds. */
  static CommandSpec find(RespCommand command, int argument) {
    int i = command.lowerCaseHash(argument) & SIZE - 1;
    while (BY_HASH[i] != null) {
      if (command.is(argument, BY_HASH[i].name())) {
        return BY_HASH[i];
      }
      i = i + 1 & SIZE - 1;
    }
    return null;
  }

  /** Executes or queues a command, or adds the error why not. */
  static void execute(RedisConnection connection, RespCommand command) {
    Transaction transaction = connection.transaction();
    ClientState client = connection.client();
    client.nextCommand();
    command.scope(client.selection.database(transaction), client.isResp2());
    CommandSpec spec;
    try {
      spec = admitted(connection, command);
    } catch (CommandException e) {
      reject(connection, command, e.getMessage());
      return;
    }
    connection.begin(spec);
    try {
      if (Subscriptions.isOnlyListening(connection.client()) && spec.name().equals("ping")) {
        Subscriptions.ping(connection, command);
      } else if (transaction.isOpen() && !TransactionCommands.isNotQueued(spec, command)) {
        TransactionCommands.queue(connection, spec, command);
      } else {
        execute(connection, spec, command);
      }
    } catch (CommandException e) {
      connection.front().stats.of(spec).failed.increment();
      transaction.spoil();
      connection.reply(Resp.error(e.getMessage()));
    }
  }

  private static CommandSpec admitted(RedisConnection connection, RespCommand command)
      throws CommandException {
    if (command.refusal() != null) {
      connection.transaction().noteScript(command.refusedScript());
      connection.transaction().refuseWatch(command.isRefusedWatch());
      throw new CommandException(command.refusal());
    }
    CommandSpec spec = known(command);
    if (!connection.client().login.mayRead() && !spec.hasFlag("no_auth")) {
      throw new CommandException("NOAUTH Authentication required.");
    }
    SentinelCommands.admit(connection, spec);
    BackupCommands.admit(connection, spec);
    LoadingGate gate = connection.front().gate;
    // The pipeline refuses the other commands that need the store. Probes of health send PING.
    if (gate.isLoading()
        && (spec.hasFlag("blocking") || spec.name().equals("ping"))
        && !connection.client().atSentinelPort) {
      throw new CommandException(gate.error());
    }
    Subscriptions.admit(connection.client(), spec);
    connection.client().selection.admit(spec, connection.transaction(), command);
    return spec;
  }

  /** A rejected EXEC ends its transaction; any other rejected command spoils it. */
  private static void reject(RedisConnection connection, RespCommand command, String error) {
    CommandSpec spec = command.count() == 0 ? null : find(command, 0);
    if (spec != null) {
      connection.front().stats.of(spec).rejected.increment();
      if (spec.name().equals("select")) {
        connection.client().selection.rejected(command);
      }
    }
    Transaction transaction = connection.transaction();
    if (spec != null && spec.name().equals("exec") && transaction.isOpen()) {
      transaction.clear();
      connection.reply(
          Resp.error(Transaction.aborted("of: " + error.replaceFirst("^ERR ", "")).getMessage()));
    } else {
      transaction.spoil();
      connection.reply(Resp.error(error));
    }
  }

  private static void execute(RedisConnection connection, CommandSpec spec, RespCommand command)
      throws CommandException {
    if (spec.body() instanceof OnKeys onKeys) {
      ClusterCommands.redirect(connection, spec, command);
      Request request = encode(connection, spec, onKeys, command);
      Optional<Blocking> blocking = blocking(spec, request);
      if (blocking.isPresent()) {
        connection.hubCommands().block(spec, blocking.get());
      } else {
        connection.request(request);
      }
    } else if (spec.body() instanceof Immediate immediate) {
      connection.reply(immediate.reply(command));
    } else {
      ((OnConnection) spec.body()).execute(connection, command);
    }
  }

  /** Empty if the command answers at once. */
  static Optional<Blocking> blocking(CommandSpec spec, Request request) throws CommandException {
    return spec.hasFlag("blocking")
        ? Blocking.of(KvParts.invocation(request.payload).orElseThrow())
        : Optional.empty();
  }

  /** What is submitted for a command; a store that is full takes nothing that may make it grow. */
  static Request encode(
      RedisConnection connection, CommandSpec spec, OnKeys body, RespCommand command)
      throws CommandException {
    Front front = connection.front();
    if (front.isFull() && spec.grows(command)) {
      throw front.whyFull();
    }
    byte[] payload = KeyPositions.scope(command.database(), body.encode(command, front.limits));
    KvOp op = KvCommand.op(payload);
    if (op == KvOp.EVAL && !connection.client().login.mayWrite()) {
      KvCommand.addFlag(payload, KvCommand.READ_ONLY);
    } else if (!op.isQuery() && op != KvOp.SCRIPT_LOAD) { // EVAL_RO fills that cache too
      connection.requireWriter(spec.name());
    }
    if (op == KvOp.EVAL) {
      Revision.REACHES_SLOTS.mark(payload);
      Revision.STRICT_ERRORS.mark(payload);
      if (front.clusterVersion.getAsInt() >= 7) {
        Revision.TYPED_REFUSALS.mark(payload);
      }
      payload = KvCommand.asAttempt(Revision.COLLECTIONS.mark(payload), front.memoryOfEntry());
    }
    if (op == KvOp.COLLECTION_WRITE && spec.name().equals("publish")) {
      payload = Subscriptions.withReceivers(front, payload);
    }
    if (spec.name().equals("xreadgroup") && !connection.transaction().isOpen()) {
      payload = KvParts.invocation(payload).orElseThrow().inParts().encode();
    }
    if (op == KvOp.EVAL && front.isFull()) {
      KvCommand.addFlag(payload, KvCommand.STORE_FULL);
    }
    return OwnSlots.request(connection, op, Revision.HIDES_DUE_KEYS.mark(payload), command);
  }

  /** The command that argument 0 names, with as many arguments as it takes. */
  static CommandSpec known(RespCommand command) throws CommandException {
    CommandSpec spec = find(command, 0);
    if (spec == null) {
      if (!Missing.isProbedFor(command)) {
        Missing.refuseCommand(command);
      }
      throw new CommandException(unknown(command));
    }
    if (!spec.fits(command.count())) {
      throw CommandException.arity(spec.name());
    }
    return spec;
  }

  static String unknown(RespCommand command) {
    StringBuilder message = new StringBuilder("ERR unknown command '");
    message.append(command.excerpt(0)).append("', with args beginning with: ");
    for (int i = 1; i < command.count() && message.length() < 256; i++) {
      message.append('\'').append(command.excerpt(i)).append("' ");
    }
    return message.toString();
  }
}
