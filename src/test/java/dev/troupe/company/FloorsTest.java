package dev.troupe.company;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.troupe.company.Floors.FLOORS;
import static dev.troupe.company.Floors.IN_RAFT_SIM;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.Architectures;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.troupe.company.Floors.Floor;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A module uses only those on floors below its own, and behaviours keep away from the outside. */
@Tag("structure")
class FloorsTest {

  /** Consensus itself, without the typed API, the store and the direct connections. */
  private static final String CONSENSUS_PARTS =
      "log|protocol|rules|snapshot|session|client|transport|setup|apply|member|leader|role";

  private static final DescribedPredicate<JavaClass> CONSENSUS =
      resideInAnyPackage("dev.troupe.raft", "dev.troupe.raft.[" + CONSENSUS_PARTS + "]");

  /** The edges at which time comes in. */
  private static final Class<?>[] CLOCKS = {RaftClock.class, NodeClock.class};

  /**
   * What a simulation plays as it is. The rest of a module is the way there: extensions, clients of
   * other threads, disks.
   */
  private static final DescribedPredicate<JavaClass> PLAYED =
      assignableTo(Behavior.class)
          .or(CONSENSUS)
          .or(
              resideInAnyPackage(
                  "dev.troupe.gfs", "dev.troupe.gfs.[master|chunkserver|client|common|protocol].."))
          .or(
              resideInAnyPackage(
                  "dev.troupe.mapreduce",
                  "dev.troupe.mapreduce.[registry|coordinator|worker|storage|client|protocol].."))
          .and(not(resideInAPackage("dev.troupe.testkit..")))
          .as("what simulations play");

  /** The edges at which snapshots and task logs go to disk, from threads outside any actor. */
  private static final DescribedPredicate<JavaClass> SHARED_WITH_A_WRITING_THREAD =
      simpleName("DirectorySnapshotFiles").or(simpleName("TaskLogFolder"));

  /** Orders the calls of a reader between file threads and streams. */
  private static final DescribedPredicate<JavaClass> SHARED_WITH_A_READING_THREAD =
      simpleName("FileScan");

  private static JavaClasses house;

  @BeforeAll
  static void readTheClasses() {
    house =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(place -> !place.contains("-tests.jar"))
            .withImportOption(place -> !place.contains("/dev/troupe/testing/"))
            .importPackages("dev.troupe");
  }

  /** They take 400 MB, which every full collection during later tests would go through. */
  @AfterAll
  static void freeTheClasses() {
    house = null;
  }

  @Test
  void everyModuleStandsOnTheFloorsBelow() {
    Architectures.LayeredArchitecture layers =
        layeredArchitecture().consideringOnlyDependenciesInLayers();
    for (Floor floor : FLOORS) {
      layers = layers.layer(floor.name()).definedBy(floor.classes());
    }
    for (Floor floor : FLOORS) {
      var above = layers.whereLayer(floor.name());
      layers =
          floor.users().length == 0
              ? above.mayNotBeAccessedByAnyLayer()
              : above.mayOnlyBeAccessedByLayers(floor.users());
    }
    layers.check(house);
  }

  /** Else the rule above would say nothing about it. */
  @Test
  void everyClassIsOnAFloor() {
    assertThat(house)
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
        .check(house);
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
        .check(house);
  }

  @Test
  void consensusKnowsNeitherTheStoreNorItsFront() {
    noClasses()
        .that(CONSENSUS)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.troupe.raft.kv..", "dev.troupe.raft.redis..")
        .check(house);
    noClasses()
        .that()
        .resideInAPackage("dev.troupe.raft.kv..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.troupe.raft.redis..", "io.netty..")
        .check(house);
  }

  @Test
  void theRolesOfGfsSpeakOnlyByMessages() {
    var master = role("gfs", "master", "Master");
    var chunkserver = role("gfs", "chunkserver", "ChunkServer");
    var client = role("gfs", "client", "Gfs|ConnectedGfs");
    var roles = master.or(chunkserver).or(client);
    keepApart(master, chunkserver.or(client));
    keepApart(chunkserver, master.or(client));
    keepApart(client, master.or(chunkserver));
    keepApart(resideInAnyPackage("dev.troupe.gfs.common", "dev.troupe.gfs.disk"), roles);
  }

  /** The registry starts the coordinators, so it alone may know another role. */
  @Test
  void theRolesOfMapReduceSpeakOnlyByMessages() {
    var registry = resideInAPackage("dev.troupe.mapreduce.registry");
    var coordinator = resideInAPackage("dev.troupe.mapreduce.coordinator");
    var worker = resideInAPackage("dev.troupe.mapreduce.worker");
    var entrance = named("dev.troupe.mapreduce.coordinator.(Coordinator|Setup|AttemptListener)");
    keepApart(registry, worker.or(coordinator.and(not(entrance))));
    keepApart(coordinator, registry.or(worker));
    keepApart(worker, registry.or(coordinator));
    keepApart(
        resideInAnyPackage("dev.troupe.mapreduce.storage", "dev.troupe.mapreduce.task.."),
        registry.or(coordinator).or(worker));
  }

  /** A role's package, with its released actor in the system's own package. */
  private static DescribedPredicate<JavaClass> role(String system, String name, String released) {
    String root = "dev.troupe." + system + ".";
    return resideInAPackage(root + name + "..").or(named(root + "(" + released + ")"));
  }

  /** The classes with such a name, and those nested in them. */
  private static DescribedPredicate<JavaClass> named(String pattern) {
    Pattern name = Pattern.compile(pattern + "(\\$.*)?");
    return describe(pattern, type -> name.matcher(type.getName()).matches());
  }

  private static void keepApart(
      DescribedPredicate<JavaClass> these, DescribedPredicate<JavaClass> unknown) {
    noClasses().that(these).should().dependOnClassesThat(unknown).check(house);
  }

  /** Packages can form a cycle although their files do not, so they have rules of their own. */
  @Test
  void filesFormNoCircle() throws IOException {
    assertThat(Circles.among(ProjectFiles.all())).as("files that import each other").isEmpty();
  }

  @Test
  void packagesOfTheGfsMasterFormNoCycle() {
    formNoCycle("dev.troupe.gfs.(master.*)");
  }

  @Test
  void inputPackingAndTablesFormNoCycle() {
    formNoCycle("dev.troupe.mapreduce.task.(input|packing|table|rows)");
  }

  /** The pattern's first group names the part to which a package belongs. */
  private static void formNoCycle(String packages) {
    Pattern pattern = Pattern.compile(packages);
    SliceAssignment parts =
        new SliceAssignment() {
          @Override
          public SliceIdentifier getIdentifierOf(JavaClass type) {
            Matcher part = pattern.matcher(type.getPackageName());
            return part.matches() ? SliceIdentifier.of(part.group(1)) : SliceIdentifier.ignore();
          }

          @Override
          public String getDescription() {
            return packages;
          }
        };
    slices().assignedFrom(parts).should().beFreeOfCycles().check(house);
  }

  /** Each package right below this one is a part, with all that lies in it. */
  private static void partsFormNoCycle(String parent) {
    formNoCycle(Pattern.quote(parent + ".") + "(\\w+).*");
  }

  @Test
  void packagesOfTheS3PortFormNoCycle() {
    partsFormNoCycle("dev.troupe.gfs.s3");
  }

  /** A system's own package and its roles may use each other, and the roles may not. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft",
        "tx",
        "journal",
        "shards",
        "craq",
        "vmft",
        "replicated",
        "aurora.volume",
        "frangipani.petal"
      })
  void theRolesOfASystemFormNoCycle(String system) {
    partsFormNoCycle("dev.troupe." + system);
  }

  @Test
  void thePartsOfFrangipanisFileSystemAndOfZooKeeperFormNoCycle() {
    formNoCycle("dev.troupe.frangipani.(layout|workstation|vfs|fsck)");
    formNoCycle("dev.troupe.zookeeper.(protocol|tree|backup|machine|server)");
  }

  /** The store is the node's own part: its leader forms the cluster. */
  private static final String SYSTEMS =
      "gfs|mapreduce|frangipani|petal|zookeeper|craq|aurora|vmft|vm|tx|s3";

  /** Reads the sources, as the compiler copies constants such as a role's name. */
  @Test
  void theNodeAndItsLauncherNameNoSystem() throws IOException {
    Path top = Path.of(System.getProperty("basedir", ".")).resolve("../..");
    List<Path> files = new ArrayList<>(List.of(top.resolve("troupe")));
    for (String part :
        List.of(
            "node", "json", "disk", "process", "place", "routes", "status", "client", "local",
            "login", "spec", "metrics")) {
      try (Stream<Path> list =
          Files.walk(top.resolve("cluster-app/src/main/java/dev/troupe/app/" + part))) {
        list.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    Pattern name = Pattern.compile("(?i)^(?!\\s*(/\\*|\\*|//|#)).*\\b(" + SYSTEMS + ")\\b");
    for (Path file : files) {
      assertThat(Files.readAllLines(file))
          .as(file.toString())
          .filteredOn(name.asPredicate())
          .isEmpty();
    }
  }

  /**
   * The services import {@code node}, which finds them by the ServiceLoader. A system's commands
   * stand above its service.
   */
  @Test
  void packagesOfTheAppFormNoCycle() {
    formNoCycle("dev.troupe.app.(\\w+\\.cli\\b|backup\\.services|\\w+).*");
  }

  /** The package {@code node} has both what these parts share and their user. */
  @Test
  void partsOfTheNodeFormNoCycle() {
    formNoCycle("dev.troupe.app.(node\\.\\w+)");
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
        .check(house);
  }

  @Test
  void behavioursAndTheirRulesLockNothing() {
    noMethods()
        .that()
        .areDeclaredInClassesThat(
            PLAYED.and(not(SHARED_WITH_A_WRITING_THREAD)).and(not(SHARED_WITH_A_READING_THREAD)))
        .should()
        .haveModifier(JavaModifier.SYNCHRONIZED)
        .check(house);
  }

  /** Class files do not tell of blocks in a way that a rule can see, so this reads the sources. */
  @Test
  void consensusHasNoSynchronizedBlock() throws IOException {
    Path sources =
        Path.of(System.getProperty("basedir", "."))
            .resolve("../../actors-raft/src/main/java/dev/troupe/raft");
    List<Path> files;
    try (Stream<Path> list = Files.walk(sources)) {
      files =
          list.filter(
                  file ->
                      file.toString().matches(".*/raft/((" + CONSENSUS_PARTS + ")/)?\\w+\\.java"))
              .toList();
    }
    assertThat(files).hasSizeGreaterThan(20);
    for (Path file : files) {
      assertThat(Files.readString(file)).as(file.toString()).doesNotContain("synchronized (");
    }
  }

  @Test
  void onlySettingsReadTheConfiguration() {
    noClasses()
        .that(CONSENSUS)
        .and(not(IN_RAFT_SIM))
        .and()
        .doNotHaveSimpleName("RaftSettings")
        .and()
        .doNotHaveSimpleName("Raft")
        .should()
        .dependOnClassesThat()
        .haveFullyQualifiedName("com.typesafe.config.Config")
        .check(house);
  }

  /** Else the rules on time and locks would say nothing about them. */
  @Test
  void thePartsOfEachRoleArePlayed() {
    assertThat(house.that(PLAYED))
        .extracting(JavaClass::getName)
        .contains(
            "dev.troupe.gfs.master.VolatileState",
            "dev.troupe.gfs.master.chunks.Leases",
            "dev.troupe.mapreduce.coordinator.Scheduler");
  }

  /** Else the rules above would say nothing about it. */
  @Test
  void theSimulationIsFoundByItsPlace() {
    assertThat(house.that(IN_RAFT_SIM)).anyMatch(type -> type.getSimpleName().equals("RaftWorld"));
  }
}
