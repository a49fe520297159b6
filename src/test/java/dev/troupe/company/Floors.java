package dev.troupe.company;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The modules, and who may use each; {@link FloorsTest} checks it. */
final class Floors {

  /** Simulations may share the package of what they play, and are known by their place. */
  private static DescribedPredicate<JavaClass> inSimulationOf(String system) {
    // The jar after `mvn package`, the folder of classes after `mvn test`.
    List<String> places =
        List.of(
            "/actors-" + system + "-sim-",
            "/" + system + "/sim/target/",
            "-" + system + "/sim/target/");
    return describe(
        "in the simulation of " + system,
        type ->
            type.getSource()
                .map(at -> at.getUri().toString())
                .filter(at -> places.stream().anyMatch(at::contains))
                .isPresent());
  }

  static final DescribedPredicate<JavaClass> IN_RAFT_SIM = inSimulationOf("raft");
  static final DescribedPredicate<JavaClass> IN_A_SIMULATION =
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

  /**
   * A module.
   *
   * @param users the modules that may know it
   */
  record Floor(String name, DescribedPredicate<JavaClass> classes, String... users) {

    /** The rule asks each floor about both ends of every dependency, so answers are remembered. */
    Floor {
      DescribedPredicate<JavaClass> asked = classes;
      Map<String, Boolean> answers = new ConcurrentHashMap<>();
      classes =
          describe(
              asked.getDescription(),
              type -> answers.computeIfAbsent(type.getName(), key -> asked.test(type)));
    }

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
  static final List<Floor> FLOORS =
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
          Floor.of(
              "replicated",
              "app",
              "cluster",
              "frangipani-sim",
              "tx",
              "2pc-sim",
              "raft-journal-sim"),
          Floor.of("mapreduce", "app", "mapreduce-sim"),
          Floor.of("gfs", "app", "gfs-sim", "mapreduce", "mapreduce-sim"),
          Floor.of(
              "raft",
              "app",
              "cluster",
              "zookeeper",
              "zookeeper-sim",
              "shards",
              "tx",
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

  private Floors() {}
}
