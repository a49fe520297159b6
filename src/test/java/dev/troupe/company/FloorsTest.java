package dev.troupe.company;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.RaftClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Test;

/** A module uses only those on floors below its own, and behaviours keep away from the outside. */
class FloorsTest {

  private static final JavaClasses HOUSE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(place -> !place.contains("-tests.jar"))
          .importPackages("dev.troupe");

  /** Simulations may share the package of what they play, and are known by their place. */
  private static DescribedPredicate<JavaClass> inSimulationOf(String system) {
    // The jar after `mvn package`, the folder of classes after `mvn test`.
    Pattern place = Pattern.compile("/actors-" + system + "-sim-|[/-]" + system + "/sim/target/");
    return describe(
        "in the simulation of " + system,
        type ->
            type.getSource().stream().anyMatch(at -> place.matcher(at.getUri().toString()).find()));
  }

  private static final DescribedPredicate<JavaClass> IN_RAFT_SIM = inSimulationOf("raft");
  private static final DescribedPredicate<JavaClass> IN_A_SIMULATION =
      IN_RAFT_SIM
          .or(inSimulationOf("raft-journal"))
          .or(inSimulationOf("net"))
          .or(inSimulationOf("2pc"))
          .or(inSimulationOf("craq"))
          .or(inSimulationOf("aurora"))
          .or(inSimulationOf("vmft"))
          .or(inSimulationOf("gfs"))
          .or(inSimulationOf("frangipani"))
          .or(inSimulationOf("zookeeper"))
          .or(inSimulationOf("mapreduce"));

  private static final DescribedPredicate<JavaClass> IN_THE_CLUSTER_KIT =
      resideInAPackage("dev.troupe.cluster.testkit..");

  /** The edges at which time comes in. */
  private static final Class<?>[] CLOCKS = {RaftClock.class, NodeClock.class};

  /**
   * What a simulation plays as it is. The rest of a module is the way there: extensions, clients of
   * other threads, disks.
   */
  private static final DescribedPredicate<JavaClass> PLAYED =
      assignableTo(Behavior.class)
          .or(resideInAPackage("dev.troupe.raft"))
          .or(resideInAPackage("dev.troupe.gfs"))
          .or(resideInAPackage("dev.troupe.mapreduce"))
          .and(not(resideInAPackage("dev.troupe.testkit..")))
          .as("what simulations play");

  /** The edges at which snapshots and task logs go to disk, from threads outside any actor. */
  private static final DescribedPredicate<JavaClass> SHARED_WITH_A_WRITING_THREAD =
      simpleName("DirectorySnapshotFiles").or(simpleName("TaskLogFolder"));

  /** Orders the calls of a reader between file threads and streams. */
  private static final DescribedPredicate<JavaClass> SHARED_WITH_A_READING_THREAD =
      simpleName("FileScan");

  /**
   * A module.
   *
   * @param users the modules that may know it
   */
  private record Floor(String name, DescribedPredicate<JavaClass> classes, String... users) {

    static Floor of(String name, String... users) {
      DescribedPredicate<JavaClass> inPackage = resideInAPackage("dev.troupe." + name + "..");
      return new Floor(
          name, inPackage.and(not(IN_A_SIMULATION)).and(not(IN_THE_CLUSTER_KIT)).as(name), users);
    }

    static Floor simulation(String name, String... users) {
      return new Floor(name + "-sim", inSimulationOf(name), users);
    }
  }

  /**
   * Kryo, journal and testkit are the ground: none of them knows another, but that the testkit may
   * use kryo, as its networks carry messages as bytes. A system knows the journal only by Pekko's
   * interfaces, unless it keeps more than events there, as Raft does.
   */
  private static final List<Floor> FLOORS =
      List.of(
          Floor.of("app"),
          new Floor("cluster-testkit", IN_THE_CLUSTER_KIT),
          Floor.of(
              "cluster",
              "app",
              "cluster-testkit",
              "craq",
              "aurora",
              "vmft",
              "tx",
              "shards",
              "zookeeper",
              "gfs",
              "mapreduce",
              "frangipani"),
          Floor.simulation("craq", "app"),
          Floor.of("craq", "app", "craq-sim"),
          Floor.simulation("aurora", "app"),
          Floor.of("aurora", "app", "aurora-sim"),
          Floor.simulation("vmft", "app"),
          Floor.of("vmft", "app", "vmft-sim"),
          Floor.simulation("zookeeper", "app"),
          Floor.of("zookeeper", "app", "zookeeper-sim"),
          Floor.simulation("frangipani", "app"),
          Floor.of("frangipani", "app", "frangipani-sim"),
          Floor.simulation("mapreduce", "app"),
          Floor.simulation("gfs", "app"),
          Floor.simulation("2pc", "app"),
          Floor.of("tx", "app", "2pc-sim"),
          Floor.of("shards", "app", "2pc-sim"),
          Floor.simulation("raft-journal", "app", "frangipani-sim", "2pc-sim"),
          Floor.simulation("raft", "app", "2pc-sim", "raft-journal-sim", "zookeeper-sim"),
          Floor.of("replicated", "app", "cluster", "frangipani-sim", "tx", "raft-journal-sim"),
          Floor.of("mapreduce", "app", "mapreduce-sim"),
          Floor.of("gfs", "app", "gfs-sim", "mapreduce", "mapreduce-sim"),
          Floor.of(
              "raft",
              "app",
              "cluster",
              "zookeeper",
              "zookeeper-sim",
              "shards",
              "2pc-sim",
              "raft-sim",
              "replicated",
              "raft-journal-sim"),
          Floor.simulation(
              "net",
              "craq-sim",
              "aurora-sim",
              "vmft-sim",
              "frangipani-sim",
              "2pc-sim",
              "gfs-sim",
              "mapreduce-sim"),
          Floor.of(
              "net",
              "app",
              "raft",
              "cluster",
              "craq",
              "aurora",
              "vmft",
              "craq-sim",
              "aurora-sim",
              "vmft-sim",
              "zookeeper",
              "zookeeper-sim",
              "frangipani",
              "frangipani-sim",
              "tx",
              "2pc-sim",
              "net-sim",
              "gfs",
              "gfs-sim",
              "mapreduce",
              "mapreduce-sim"),
          Floor.of(
              "testkit",
              "app",
              "craq-sim",
              "aurora-sim",
              "vmft-sim",
              "cluster-testkit",
              "zookeeper-sim",
              "frangipani-sim",
              "2pc-sim",
              "net-sim",
              "raft-sim",
              "raft-journal-sim",
              "gfs-sim",
              "mapreduce-sim"),
          Floor.of(
              "journal",
              "app",
              "cluster",
              "craq",
              "aurora",
              "vmft",
              "gfs",
              "zookeeper",
              "mapreduce",
              "shards",
              "frangipani",
              "raft",
              "replicated",
              "raft-journal-sim"),
          Floor.of(
              "kryo",
              "app",
              "cluster",
              "craq",
              "aurora",
              "vmft",
              "craq-sim",
              "aurora-sim",
              "vmft-sim",
              "zookeeper",
              "zookeeper-sim",
              "frangipani",
              "frangipani-sim",
              "tx",
              "shards",
              "2pc-sim",
              "testkit",
              "net",
              "net-sim",
              "raft",
              "replicated",
              "raft-journal-sim",
              "gfs",
              "gfs-sim",
              "mapreduce",
              "mapreduce-sim"));

  @Test
  void everyModuleStandsOnTheFloorsBelow() {
    Architectures.LayeredArchitecture house =
        layeredArchitecture().consideringOnlyDependenciesInLayers();
    for (Floor floor : FLOORS) {
      house = house.layer(floor.name()).definedBy(floor.classes());
    }
    for (Floor floor : FLOORS) {
      var above = house.whereLayer(floor.name());
      house =
          floor.users().length == 0
              ? above.mayNotBeAccessedByAnyLayer()
              : above.mayOnlyBeAccessedByLayers(floor.users());
    }
    house.check(HOUSE);
  }

  /** Else the rule above would say nothing about it. */
  @Test
  void everyClassIsOnAFloor() {
    assertThat(HOUSE)
        .allMatch(type -> FLOORS.stream().anyMatch(floor -> floor.classes().test(type)));
  }

  @Test
  void onlyTheModuleBesideASystemPutsItOnACluster() {
    noClasses()
        .that()
        .resideInAnyPackage("dev.troupe.gfs..", "dev.troupe.mapreduce..", "dev.troupe.frangipani..")
        .and()
        .resideOutsideOfPackage("dev.troupe.*.cluster..")
        .and()
        .doNotHaveSimpleName("S3Node")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.troupe..cluster..")
        .check(HOUSE);
  }

  @Test
  void ofTheAppOnlySimulationsUseTheTestkit() {
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.app..")
        .and()
        .resideOutsideOfPackage("dev.troupe.app.sim..")
        .and()
        .haveSimpleNameNotStartingWith("Sim")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.troupe.testkit..")
        .check(HOUSE);
  }

  @Test
  void consensusKnowsNeitherTheStoreNorItsFront() {
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.raft")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.troupe.raft.kv..", "dev.troupe.raft.redis..")
        .check(HOUSE);
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.raft.kv..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.troupe.raft.redis..", "io.netty..")
        .check(HOUSE);
  }

  @Test
  void packagesOfTheS3PortFormNoCycle() {
    slices().matching("dev.troupe.gfs.s3.(*)..").should().beFreeOfCycles().check(HOUSE);
  }

  @Test
  void packagesOfTheRaftModuleFormNoCycle() {
    slices().matching("dev.troupe.raft.(*)..").should().beFreeOfCycles().check(HOUSE);
  }

  /** The store is the node's own part: its leader forms the cluster. */
  private static final String SYSTEMS =
      "gfs|mapreduce|frangipani|petal|zookeeper|craq|aurora|vmft|vm|tx|s3";

  /** Reads the sources, as the compiler copies constants such as a role's name. */
  @Test
  void theNodeAndItsLauncherNameNoSystem() throws IOException {
    Path top = Path.of(System.getProperty("basedir", ".")).resolve("../..");
    List<Path> files = new ArrayList<>(List.of(top.resolve("troupe")));
    for (String part : List.of("node", "ops", "metrics")) {
      try (Stream<Path> list =
          Files.list(top.resolve("cluster-app/src/main/java/dev/troupe/app/" + part))) {
        list.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    Pattern name = Pattern.compile("(?i)^(?!\\s*(/\\*|\\*|//|#)).*\\b(" + SYSTEMS + ")\\b");
    for (Path file : files) {
      assertThat(Files.readAllLines(file))
          .as(file.toString())
          // The released API has a constant of this name in NodePort and in RoleVoters.
          .filteredOn(line -> !line.matches("  ZOOKEEPER,|.* RoleVoters ZOOKEEPER = .*"))
          .filteredOn(name.asPredicate())
          .isEmpty();
    }
  }

  /** The services import {@code node}, which finds them by the ServiceLoader. */
  @Test
  void packagesOfTheAppFormNoCycle() {
    slices().matching("dev.troupe.app.(*)..").should().beFreeOfCycles().check(HOUSE);
  }

  @Test
  void behavioursAndTheirRulesTakeTimeChanceAndThreadsFromOutside() {
    noClasses()
        .that(PLAYED)
        .and(not(belongToAnyOf(CLOCKS)))
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethodWhere(target(name("now")).and(target(owner(assignableTo(Temporal.class)))))
        .orShould()
        .callMethod(Math.class, "random")
        .orShould()
        .callMethod(UUID.class, "randomUUID")
        .orShould()
        .callConstructor(Random.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(ThreadLocalRandom.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Thread.class)
        .check(HOUSE);
  }

  @Test
  void behavioursAndTheirRulesLockNothing() {
    noMethods()
        .that()
        .areDeclaredInClassesThat(
            PLAYED.and(not(SHARED_WITH_A_WRITING_THREAD)).and(not(SHARED_WITH_A_READING_THREAD)))
        .should()
        .haveModifier(JavaModifier.SYNCHRONIZED)
        .check(HOUSE);
  }

  /** Class files do not tell of blocks in a way that a rule can see, so this reads the sources. */
  @Test
  void consensusHasNoSynchronizedBlock() throws IOException {
    Path sources =
        Path.of(System.getProperty("basedir", "."))
            .resolve("../../actors-raft/src/main/java/dev/troupe/raft");
    List<Path> files;
    try (Stream<Path> list = Files.list(sources)) {
      files = list.filter(file -> file.toString().endsWith(".java")).toList();
    }
    assertThat(files).hasSizeGreaterThan(20);
    for (Path file : files) {
      assertThat(Files.readString(file)).as(file.toString()).doesNotContain("synchronized (");
    }
  }

  @Test
  void onlySettingsReadTheConfiguration() {
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.raft")
        .and(not(IN_RAFT_SIM))
        .and()
        .doNotHaveSimpleName("RaftSettings")
        .and()
        .doNotHaveSimpleName("Raft")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("com.typesafe.config.Config")
        .check(HOUSE);
  }

  /** Else the rules above would say nothing about it. */
  @Test
  void theSimulationIsFoundByItsPlace() {
    assertThat(HOUSE.that(IN_RAFT_SIM)).anyMatch(type -> type.getSimpleName().equals("RaftWorld"));
  }
}
