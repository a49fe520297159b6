package dev.troupe.app.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.disk.LockFile;
import dev.troupe.app.local.VoterFolder;
import dev.troupe.app.node.http.NodeHttp;
import dev.troupe.app.node.http.StatusJson;
import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.settings.AdminPortSetting;
import dev.troupe.app.node.settings.BadSetting;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.MonitoringSettings;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.settings.PortClaim;
import dev.troupe.app.node.store.Relocation;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.process.PidFile;
import dev.troupe.cluster.PrivateFolder;
import dev.troupe.journal.disk.OpenFolder;
import dev.troupe.shards.StoreNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** The process of one node: what has to be in order around a {@link NodeRuntime}. */
public final class NodeProcess {

  private NodeProcess() {}

  /**
   * Runs the node of a configuration file until the process is told to end.
   *
   * @param say gets one line when the node serves, and one if the store knows it at another address
   * @throws CommandFailure for what its user can mend: a bad setting (exit status 2), a taken port,
   *     a folder that another node uses, storage that cannot be read (1)
   */
  public static void run(Path configFile, PlayedServices.Factory factory, Consumer<String> say) {
    Config config;
    NodeSettings settings;
    try {
      config =
          NodeConfig.load(configFile)
              .withValue(
                  StatusJson.FILE,
                  ConfigValueFactory.fromAnyRef(
                      configFile.toAbsolutePath().normalize().toString()));
      settings = NodeSettings.of(config);
    } catch (BadSetting e) {
      throw CommandFailure.usage(e.getMessage(), e);
    }
    try (LockFile lock = lockFolder(settings.data());
        PortClaim ports = PortClaim.of(config, settings)) {
      checkJournal(settings);
      openLog(settings);
      checkParts(config, settings);
      NodeSettings placed = settings.votes() ? settings : NodeSettings.of(ports.config());
      checkPorts(placed);
      PortClaim.note(placed);
      runLocked(ports.config(), placed, factory, say);
    } catch (IOException e) {
      throw CommandFailure.failed("troupe.node.data: " + settings.data() + ": " + e, e);
    }
  }

  /**
   * Only with the log open: a check may make the first logger, as Netty's helpers for addresses do,
   * and Logback then keeps the configuration of that moment.
   */
  private static void checkParts(Config config, NodeSettings settings) {
    try {
      MonitoringSettings.of(config, settings);
      AdminPortSetting.number(config, settings);
      NodeSystem.auditSettings(config);
      NodeConfig.checkParts(NodeConfig.complete(config, settings));
    } catch (BadSetting e) {
      throw CommandFailure.usage(e.getMessage(), e);
    }
  }

  /** With other voters, their logs tell a lost journal from a first start. */
  private static void checkJournal(NodeSettings settings) {
    Path id = settings.data().resolve(VoterFolder.FILE);
    Path journal = settings.data().resolve("journal");
    String[] files = journal.toFile().list();
    if (settings.members().size() == 1
        && Files.exists(id)
        && (files == null || files.length == 0)) {
      throw CommandFailure.failed(
          "%s is missing or empty, so this node would found a new cluster beside its other data. Bring the journal back; or, to begin without it, delete %s"
              .formatted(journal, id));
    }
  }

  private static LockFile lockFolder(Path data) throws IOException {
    PrivateFolder.create(data);
    return LockFile.take(data.resolve("node.lock"))
        .orElseThrow(
            () -> CommandFailure.failed("troupe.node.data: another node is at work on " + data));
  }

  private static void checkPorts(NodeSettings settings) {
    Map<String, Integer> ports = new HashMap<>();
    opened(settings).forEach((port, number) -> ports.put(port.name(), number));
    Place place = new Place(settings.name(), settings.data(), ports);
    Ports.firstTaken(settings.bindHost(), place)
        .ifPresent(
            message -> {
              throw CommandFailure.failed(message);
            });
  }

  /** Its ports but for that of the store, if the node does not play it. */
  private static Map<DeclaredPort, Integer> opened(NodeSettings settings) {
    Map<DeclaredPort, Integer> ports = new TreeMap<>(settings.ports());
    if (!settings.roles().contains(StoreNode.ROLE)) {
      ports.remove(DeclaredPort.REDIS);
    }
    return ports;
  }

  private static void openLog(NodeSettings settings) throws IOException {
    Path folder = Files.createDirectories(settings.data().resolve("log"));
    OpenFolder.close(folder);
    System.setProperty("troupe.log.folder", folder.toString());
    System.setProperty("troupe.log.older.files", Integer.toString(settings.log().files() - 1));
    System.setProperty("troupe.log.file.bytes", Long.toString(settings.log().fileBytes()));
    System.setProperty("logback.configurationFile", "troupe-logback-node.xml");
  }

  private static void runLocked(
      Config config, NodeSettings settings, PlayedServices.Factory factory, Consumer<String> say)
      throws IOException {
    Path pidFile = settings.data().resolve("node.pid");
    PidFile.of(ProcessHandle.current()).write(pidFile);
    PlayedServices.Factory checked =
        (system, node) -> {
          Relocation.warnAtStart(system, node, say);
          return factory.start(system, node);
        };
    NodeRuntime runtime =
        new NodeRuntime(config, settings, checked, now -> say.accept(serves(now)));
    Thread hook = new Thread(runtime::stop, "troupe-stop");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      runtime.run();
    } catch (Exception e) {
      LoggerFactory.getLogger(NodeProcess.class).error("the node ends", e);
      int status = isSetting(e) ? ExitCode.USAGE : ExitCode.FAILED;
      throw new CommandFailure(status, settings.name() + " ends: " + reason(e), e);
    } finally {
      Files.deleteIfExists(pidFile);
    }
  }

  /** What somebody who has started the node by hand wants to know. */
  static String serves(NodeSettings settings) {
    String ports =
        opened(settings).entrySet().stream()
            // An optional port may have another host, which the status of its service tells.
            .filter(port -> !port.getKey().isOptional())
            .map(
                port ->
                    port.getKey().name()
                        + " "
                        + Member.withPort(
                            port.getKey().equals(DeclaredPort.HTTP)
                                ? NodeHttp.HOST
                                : settings.bindHost(),
                            port.getValue()))
            .collect(Collectors.joining("  "));
    return "%s serves: %s  log %s"
        .formatted(settings.name(), ports, settings.data().resolve("log").resolve("node.log"));
  }

  /** True if a library could not read its settings; ours were checked before the start. */
  private static boolean isSetting(Throwable error) {
    return error instanceof ConfigException
        || error.getCause() != null && isSetting(error.getCause());
  }

  /** The messages of an error and its causes, the outermost first, each said once. */
  private static String reason(Throwable error) {
    StringBuilder text = new StringBuilder();
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      String message =
          cause instanceof CommandFailure || cause instanceof ConfigException.Generic
              ? cause.getMessage()
              : cause.toString();
      if (text.indexOf(message) < 0) {
        text.append(text.isEmpty() ? "" : "; because of ").append(message);
      }
    }
    return text.toString();
  }
}
