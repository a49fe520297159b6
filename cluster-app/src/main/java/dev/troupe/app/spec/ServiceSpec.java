package dev.troupe.app.spec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a service on its {@code NodeService} class. The launcher and the commands read it
 * without loading the system. Classes are given by name, because their packages depend on the
 * service's.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ServiceSpec {

  String role();

  /**
   * What {@code up --with} adds by this role, in a few words; empty if nodes have it by default.
   */
  String onDemand() default "";

  /** The roles that its nodes must have too. */
  String[] needs() default {};

  /**
   * The needed role whose data it serves, if it has none itself. It shares that role's health and
   * backup.
   */
  String gatewayTo() default "";

  /** Whether its nodes vote in the masters' group. Exactly one service says so. */
  boolean hostsMasters() default false;

  /** The setting that pins its master to a node, if there is one. */
  String pinSetting() default "";

  /** Whether its nodes vote in a Raft group of the role's name, which needs voters. */
  boolean ownGroup() default false;

  /**
   * Its ports for outside clients. The node numbers them, checks their settings and watches their
   * certificates.
   */
  Port[] ports() default {};

  /** By how much it enlarges a node's default heap. */
  int heapMegabytes() default 0;

  /** Options that its JVM needs. They replace the launcher's limits for the compiler. */
  String[] javaOptions() default {};

  /** For the operators' template: sections of a {@code reference.conf}, or included files. */
  String[] settings() default {};

  /** A setting that {@code up} gives a worker's share of the machine's processors. */
  String processorsSetting() default "";

  /**
   * A setting that {@code up} gives an offset, so that the nodes of a machine open different ports.
   */
  String portOffsetSetting() default "";

  /** The classes of its commands. */
  String[] commands() default {};

  /** The classes of its commands below {@code sim}. */
  String[] simulations() default {};

  /** Its part of {@code backup --all}: one, or none. */
  Backup[] backup() default {};

  /** What {@code backup --all} says if there is none. */
  String withoutBackup() default "it has no backup";

  /** Which rights to it a user can have. */
  Rights rights() default Rights.WRITE;

  /** The rights that a service's ports and routes check; each includes those before it. */
  enum Rights {
    NONE,
    WRITE,
    FOLDERS
  }

  /** A client port. */
  @Target(ElementType.TYPE)
  @Retention(RetentionPolicy.RUNTIME)
  @interface Port {
    /** Its key in {@code troupe.node.ports} and in the status. */
    String name();

    /** Its default on the first node; each further node of a machine adds ten. */
    int number();

    /** The settings that {@code PortAccess} reads. */
    String section();
  }

  /** A service's part of a backup. */
  @Target(ElementType.TYPE)
  @Retention(RetentionPolicy.RUNTIME)
  @interface Backup {

    /** A class that implements {@code ServiceBackup} or {@code FileService}. */
    String by();

    /** Its file or folder in a generation. */
    String file();

    /** What a report counts. */
    String things();
  }
}
