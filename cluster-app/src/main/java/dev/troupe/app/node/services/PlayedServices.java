package dev.troupe.app.node.services;

import com.typesafe.config.Config;
import dev.troupe.app.metrics.JournalMeters;
import dev.troupe.app.metrics.LaneMeters;
import dev.troupe.app.metrics.RemotingMeters;
import dev.troupe.app.migration.UnnotedPin;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.NodeStatus;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.formation.JoinStatus;
import dev.troupe.app.node.health.CertificateWatch;
import dev.troupe.app.node.health.DiskReport;
import dev.troupe.app.node.health.HealthRules;
import dev.troupe.app.node.health.PartWatch;
import dev.troupe.app.node.masters.MasterGroup;
import dev.troupe.app.node.masters.PinnedMasters;
import dev.troupe.app.node.masters.RemoteMasters;
import dev.troupe.app.node.membership.Retirement;
import dev.troupe.app.node.membership.RoleVoters;
import dev.troupe.app.node.membership.UnfinishedChanges;
import dev.troupe.app.node.membership.VoterAddresses;
import dev.troupe.app.node.settings.HeapLoan;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.settings.OwnCertificate;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.spec.Pinning;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.ClusterSettings;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.users.Users;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.StoreNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.BindException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** The services that a node plays on one ActorSystem, and what they share. */
public final class PlayedServices {

  /** Starts the services of one ActorSystem; called again for each new one. */
  @FunctionalInterface
  public interface Factory {
    PlayedServices start(ActorSystem<?> system, NodeSettings settings) throws Exception;
  }

  private static final String JOURNAL = "pekko.persistence.journal.plugin";
  private static final String TRUST = "troupe.raft.membership.trust-unknown-storage";

  private final ActorSystem<?> system;
  private final ClusterNode member;
  private final DataLane lane;
  private final PartWatch parts;
  private final DiskReport disks;
  private final Map<String, NodeService.Running> running = new LinkedHashMap<>();
  private Retirement retirement;
  private Cancellable changes = Cancellable.alreadyCancelled();
  private Cancellable voterAddresses = Cancellable.alreadyCancelled();
  private Optional<MasterGroup> masterGroup = Optional.empty();

  private PlayedServices(ActorSystem<?> system, NodeSettings settings) throws BindException {
    this.system = system;
    // The store's log names the voters, and each service starts its own member.
    var own = new ClusterSettings(settings.name(), settings.data(), new TreeMap<>(), false);
    this.member = ClusterNode.start(system, own, lane(settings), node -> masters(node, settings));
    member.expectVoters(settings.members().size());
    this.lane = openLane(settings);
    new NodeRoster(member, settings).start();
    this.parts = new PartWatch(system);
    this.disks = new DiskReport(DiskBudget.of(system));
  }

  /** Starts those of the given ones that the node has as roles, in their order. */
  public static PlayedServices start(
      ActorSystem<?> system, NodeSettings settings, List<NodeService> services) throws Exception {

    TroupeJournal.get(system); // a damaged one is said before anything is served
    requireMastersState(system, settings);
    PlayedServices played = new PlayedServices(system, settings);
    try {
      OwnCertificate.watched(system.settings().config(), settings.roles())
          .forEach(
              (section, files) ->
                  played.running.put(section, CertificateWatch.start(system, section, files)));
      played.startAll(settings, services);
      played.parts.watch(
          played.running.values().stream().flatMap(it -> it.actors().stream()).toList());
      HeapLoan.start(system, settings, played.running);
      return played;
    } catch (Exception e) {
      played.close();
      throw e;
    }
  }

  private static void requireMastersState(ActorSystem<?> system, NodeSettings settings) {
    if (!settings.votes() || !settings.roles().contains(ServiceSpecs.mastersRole())) {
      return;
    }
    if (!Files.exists(RoleVoters.MASTERS.file(settings))) {
      UnnotedPin.requireSetting(system, settings.name(), settings.data());
    }
    // Replicated masters stand for the default, and have a check of their own against pinned ones.
    Config config = system.settings().config();
    String plugin = MasterGroup.isOn(config) ? "troupe.journal" : config.getString(JOURNAL);
    KeptSettings.of(config).require(JOURNAL, plugin);
  }

  private void startAll(NodeSettings settings, List<NodeService> services) throws Exception {
    if (MasterGroup.isOn(system.settings().config())) {
      masterGroup =
          Optional.of(
              new MasterGroup(
                  system,
                  settings,
                  member.directory(),
                  () -> member.masters().node(ServiceSpecs.mastersRole())));
    } else {
      member.masters(); // notes the homes of pinned ones
    }
    NodeContext node = new NodeContext(settings, member);
    retirement = new Retirement(node, services);
    for (NodeService service : services) {
      if (masterGroup.isPresent() && service.name().equals(ServiceSpecs.mastersRole())) {
        running.put(MasterGroup.NAME, masterGroup.get().start());
      }
      if (settings.roles().contains(service.name())) {
        running.put(service.name(), service.start(node));
      } else if (mayHaveMasters(settings, service)) {
        service.standBy(node);
      }
    }
    if (!settings.votes()) {
      running.put(JoinStatus.NAME, JoinStatus.of(system));
      return;
    }
    UserGroup.of(system).allow(node);
    changes = UnfinishedChanges.start(system);
    voterAddresses = VoterAddresses.start(system);
    if (!Pinning.isOn(system.settings().config(), settings.data())) {
      RoleVoters.MASTERS.noteOthers(settings, Raft.get(system));
    }
    for (String role : ServiceSpecs.withOwnGroup()) {
      new RoleVoters(role, role).noteOthers(settings, Raft.get(system));
    }
  }

  /** A pinned participant without a setting of its own lives with the master of GFS. */
  private boolean mayHaveMasters(NodeSettings settings, NodeService service) {
    return running.containsKey(MasterGroup.NAME)
        || (settings.roles().contains(ServiceSpecs.mastersRole())
            && !Pinning.SETTINGS.containsKey(service.name()));
  }

  /** At their first use, which comes after the start of their group. */
  private Masters masters(ClusterNode node, NodeSettings settings) {
    if (!settings.votes()) {
      return new RemoteMasters(node);
    }
    return masterGroup.isPresent()
        ? Masters.replicated(node, masterGroup.map(MasterGroup::member))
        : new PinnedMasters(system, settings, node.network());
  }

  private static LaneSettings lane(NodeSettings settings) {
    int port = settings.port(DeclaredPort.DATA);
    LaneSettings.Listen listen =
        new LaneSettings.Listen(settings.bindHost(), settings.self().host(), port);
    Optional<LaneSettings.Tls> tls =
        settings
            .tls()
            .map(files -> new LaneSettings.Tls(files.certificate(), files.key(), files.ca()));
    return new LaneSettings(settings.name(), Optional.of(listen), tls);
  }

  private DataLane openLane(NodeSettings settings) throws BindException {
    int port = settings.port(DeclaredPort.DATA);
    try {
      return member.lane();
    } catch (IllegalStateException e) {
      throw DeclaredPort.DATA.cannotListen(port, e);
    }
  }

  public Retirement retirement() {
    return retirement;
  }

  private static List<RaftStatus> withoutRoleGroups(List<RaftStatus> groups) {
    return groups.stream().filter(member -> !RoleVoters.keep(member.group())).toList();
  }

  /** Raft's members first, once for all; services mostly know at once how they stand. */
  public CompletionStage<NodeStatus> stand(Duration limit) {
    Duration rest = limit.dividedBy(4);
    return Raft.get(system).status(limit.minus(rest)).thenCompose(groups -> stand(groups, rest));
  }

  private CompletionStage<NodeStatus> stand(List<RaftStatus> groups, Duration limit) {
    SortedMap<String, CompletableFuture<ServiceStatus>> asked = new TreeMap<>();
    running.forEach((name, service) -> asked.put(name, status(service, groups, limit)));
    if (UserGroup.of(system).isAmong(groups)) {
      asked.put(RoleVoters.USERS.group(), status(UserGroup.of(system), groups, limit));
    }
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .thenApply(
            done -> {
              SortedMap<String, ServiceStatus> services = new TreeMap<>();
              asked.forEach(
                  (name, status) -> services.put(name, disks.correct(name, status.join())));
              groups.forEach(member -> noteObstacle(member, services));
              noteWhatIsLacking(services);
              noteTrust(services);
              return new NodeStatus(
                  withoutRoleGroups(groups), services, parts.allLive() && ready(services));
            });
  }

  private static void noteObstacle(RaftStatus member, Map<String, ServiceStatus> services) {
    String service = RoleVoters.keep(member.group()) ? member.group() : StoreNode.ROLE;
    member
        .obstacle()
        .ifPresent(
            why ->
                services.computeIfPresent(
                    service,
                    (name, told) ->
                        new ServiceStatus(
                            told.problem().map(own -> own + "; " + why), told.details())));
  }

  private void noteWhatIsLacking(Map<String, ServiceStatus> services) {
    Duration uptime = Duration.ofSeconds(system.uptime());
    if (!Users.get(system).areKnown()) {
      services.replaceAll((name, told) -> HealthRules.withoutUsers(told, uptime));
    }
    for (ServiceSpec service : ServiceSpecs.of(services.keySet()).toList()) {
      ServiceStatus status = services.get(service.role());
      if (status.isReady() && !service.pinSetting().isEmpty()) {
        HealthRules.lackOfMaster(
                member.masters().node(service.role()), this::isPinnedAndAway, uptime)
            .ifPresent(status::degrade);
      } else if (status.isReady() && !service.gatewayTo().isEmpty()) {
        services.put(
            service.role(), HealthRules.ofGateway(status, services.get(service.gatewayTo())));
      }
    }
  }

  /** The setting holds for all Raft groups of the node, and one line about it is enough. */
  private void noteTrust(Map<String, ServiceStatus> services) {
    if (system.settings().config().getBoolean(TRUST)) {
      Stream.concat(Stream.of(StoreNode.ROLE), running.keySet().stream())
          .filter(services::containsKey)
          .findFirst()
          .ifPresent(
              name ->
                  services
                      .get(name)
                      .degrade(
                          TRUST
                              + " is on, so a lost disk can lose acknowledged writes; once all nodes serve, remove it and restart this node"));
    }
  }

  private boolean isPinnedAndAway(String home) {
    Directory.Node seen = member.directory().nodes().get(home);
    return masterGroup.isEmpty() && (seen == null || !seen.reachable());
  }

  private CompletableFuture<ServiceStatus> status(
      NodeService.Running service, List<RaftStatus> groups, Duration limit) {
    return service
        .status(groups, limit)
        .exceptionally(failure -> ServiceStatus.unready("does not answer: " + failure))
        .thenApply(told -> parts.correct(told, service.actors()))
        .toCompletableFuture();
  }

  /**
   * Who has the store is asked by those who send commands to it, and they must not be turned away
   * when another service has a problem.
   */
  private static boolean ready(Map<String, ServiceStatus> services) {
    ServiceStatus store = services.get(StoreNode.ROLE);
    return store != null
        ? store.isReady() && services.getOrDefault(JoinStatus.NAME, store).isReady()
        : services.values().stream().allMatch(ServiceStatus::isReady);
  }

  public void bindTo(MeterRegistry registry) {
    JournalMeters.bind(registry, TroupeJournal.get(system));
    disks.bindTo(registry);
    LaneMeters.bind(registry, lane);
    RemotingMeters.bind(registry, member);
    running.values().forEach(service -> service.bindTo(registry));
  }

  public Map<String, NodeService.Route> routes() {
    Map<String, NodeService.Route> routes = new TreeMap<>();
    running.values().forEach(service -> routes.putAll(service.routes()));
    return routes;
  }

  public List<Panel> panels() {
    return running.values().stream().flatMap(service -> service.panels().stream()).toList();
  }

  /** By the panels' names. */
  public Map<String, String> rolesOfPanels() {
    Map<String, String> roles = new TreeMap<>();
    running.forEach((role, service) -> service.panels().forEach(it -> roles.put(it.name(), role)));
    return roles;
  }

  public void save() {
    running.values().forEach(NodeService.Running::save);
  }

  /** The last one first, as later ones may stand on earlier ones. */
  public void close() {
    changes.cancel();
    voterAddresses.cancel();
    UserGroup.of(system).close();
    List<NodeService.Running> all = new ArrayList<>(running.values());
    Collections.reverse(all);
    all.forEach(NodeService.Running::close);
    lane.close();
  }
}
