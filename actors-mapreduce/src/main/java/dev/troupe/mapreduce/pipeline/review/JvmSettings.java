package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the system properties and the defaults that {@code define} sets for its own JVM alone. */
final class JvmSettings {

  private static final String ADVICE =
      "; a cluster's tasks do not see that. Pass the value in a local variable of define";

  private static final Pattern SETTER =
      Pattern.compile(
          "java/lang/System\\.(set|clear)Propert.*|java/util/(Locale|TimeZone)\\.setDefault");

  private static final Pattern GETTER =
      Pattern.compile(
          "java/lang/(System\\.getProperty|Long\\.getLong|Integer\\.getInteger|Boolean\\.getBoolean)");

  private final Properties before = (Properties) System.getProperties().clone();

  /** Throws the user's mistake, or warns, since the JDK and libraries read settings unseen. */
  void check(ReachableCode define, ReachableCode tasks, Consumer<String> warnings) {
    for (Use set : define.uses().filter(JvmSettings::sets).toList()) {
      if (!tasks.has(set.method())) {
        if (tasks.uses().noneMatch(JvmSettings::sets)) {
          tasks.uses().filter(use -> calls(use, GETTER)).forEach(read -> refuse(set, read));
        }
        warnings.accept(set.site() + ": the pipeline changes a setting of its JVM" + ADVICE);
      }
    }
  }

  private void refuse(Use set, Use read) {
    for (String key : texts(read)) {
      if (texts(set).contains(key)
          && !Objects.equals(before.getProperty(key), System.getProperty(key))) {
        // Else a second run in this JVM would change nothing, and pass.
        System.getProperties().compute(key, (same, changed) -> before.get(key));
        throw set.site()
            .mistake(
                "the pipeline sets the system property %s, which a function reads at %s%s"
                    .formatted(key, read.site(), ADVICE));
      }
    }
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
