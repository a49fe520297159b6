package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Refuses the system properties and the defaults that are set for this JVM alone. */
final class JvmSettings {

  private static final String ADVICE =
      ", but a cluster's tasks do not see that; pass the value in a local variable of define";

  private static final Pattern SETTER =
      Pattern.compile(
          "java/lang/System\\.(set|clear)Propert.*|java/util/(Locale|TimeZone)\\.setDefault");

  private static final Pattern GETTER =
      Pattern.compile(
          "java/lang/(System\\.getProperty|Long\\.getLong|Integer\\.getInteger|Boolean\\.getBoolean)");

  /** Each JVM sets these itself. */
  private static final Pattern OF_JVM =
      Pattern.compile("(java|jdk|sun|os|user|file|line|path)\\..*");

  /** These spell everything as a task's JVM does. */
  private static final List<Locale> OF_TASKS = List.of(Locale.ROOT, Locale.ENGLISH, Locale.US);

  private final Properties before = (Properties) System.getProperties().clone();

  /**
   * Throws the user's mistake. The JDK and libraries read settings unseen, so any change counts.
   */
  void check(ReachableCode define, ReachableCode tasks) {
    if (tasks.uses().anyMatch(JvmSettings::sets)) {
      return;
    }
    for (Use set : define.uses().filter(JvmSettings::sets).toList()) {
      String what = changedBy(((MethodInsnNode) set.step()).owner);
      if (what != null) {
        throw TaskState.mistake(set.site(), "the pipeline sets the " + what + ADVICE);
      }
    }
    for (Use read : tasks.uses().filter(use -> calls(use, GETTER)).toList()) {
      for (String key : texts(read)) {
        if (System.getProperty(key) != null && !OF_JVM.matcher(key).matches()) {
          throw TaskState.mistake(
              read.site(), "this process has the system property " + key + ADVICE);
        }
      }
    }
  }

  /** The setting that a setter of this class has left unlike a task's; else null. */
  private String changedBy(String owner) {
    if (owner.endsWith("TimeZone")) {
      return TimeZone.getDefault().toZoneId().normalized().equals(ZoneOffset.UTC)
          ? null
          : "default time zone";
    } else if (owner.endsWith("Locale")) {
      return OF_TASKS.containsAll(
              List.of(Locale.getDefault(), Locale.getDefault(Locale.Category.FORMAT)))
          ? null
          : "default locale";
    }
    List<String> changed =
        System.getProperties().stringPropertyNames().stream()
            .filter(key -> !key.equals("user.timezone")) // the JDK sets it on its first use
            .filter(key -> !Objects.equals(before.getProperty(key), System.getProperty(key)))
            .toList();
    // Else a second run in this JVM would change nothing, and pass.
    changed.forEach(key -> System.getProperties().compute(key, (same, now) -> before.get(key)));
    return changed.isEmpty() ? null : "system property " + changed.get(0);
  }

  private static boolean sets(Use use) {
    return calls(use, SETTER)
        || use.calls(
            call ->
                call.owner.equals("java/util/Properties")
                    && Mutations.origin(use) instanceof MethodInsnNode from
                    && (from.owner + "." + from.name).equals("java/lang/System.getProperties"));
  }

  private static boolean calls(Use use, Pattern method) {
    return use.calls(call -> method.matcher(call.owner + "." + call.name).matches());
  }

  /** The constants of the method, among which a property's name is likely to be. */
  private static List<String> texts(Use use) {
    return Stream.of(use.method().instructions.toArray())
        .map(
            step -> step instanceof LdcInsnNode load && load.cst instanceof String text ? text : "")
        .filter(text -> !text.isEmpty())
        .toList();
  }
}
