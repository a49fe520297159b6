package dev.troupe.raft.typed;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The Java agent of an {@link OtherJvm}, which notes each call of the JDK's clocks and sources of
 * chance. Comparing results would miss them, since a date stays the same for a whole test.
 */
@InternalApi
public final class PurityWatch {
  /** Loggers read the clock, and the rest is not the application's code. */
  private static final Pattern UNWATCHED =
      Pattern.compile(
          "(org/(apache/(pekko|logging|log4j)|slf4j|objectweb)|ch/qos|com/(typesafe|fasterxml"
              + "|esotericsoftware)|scala/(?!util/Random|math/package)).*|.*/PurityWatch.*");

  private static final Pattern SOURCE =
      Pattern.compile(
          "java/(lang/(System\\.(currentTimeMillis|nanoTime)|(Strict)?Math\\.random)\\(.*"
              + "|time/.*\\.(now|dateNow)\\((Ljava/time/ZoneId;)?\\).*"
              + "|util/(Date|Random|SplittableRandom)\\.<init>\\(\\).*"
              + "|util/GregorianCalendar\\.<init>\\([^I]*\\).*"
              + "|util/((Gregorian)?Calendar\\.getInstance|UUID\\.randomUUID).*"
              + "|util/Collections\\.shuffle\\(Ljava/util/List;\\).*"
              + "|util/random/(RandomGenerator.*\\.(of|getDefault)\\(|RandomGeneratorFactory\\.create\\(\\)).*"
              + "|(util/concurrent/ThreadLocalRandom|security/SecureRandom)\\..*)");

  /** The clock is the last operand of these calls, and may be a fixed one. */
  private static final Pattern READS_CLOCK =
      Pattern.compile(
          "java/time/((Clock|InstantSource)\\.(instant|millis)\\(\\)|.*\\.(now|dateNow)\\(Ljava/time/Clock;\\)).*");

  private static final Pattern SEEDS =
      Pattern.compile(
          "java/util/((Splittable)?Random\\.<init>|random/RandomGeneratorFactory\\.create)\\([^)].*");

  private static final Pattern DRAWS =
      Pattern.compile(
          "java/util/(((Splittable)?Random|random/RandomGenerator)\\.(next|ints|longs|doubles)|Collections\\.shuffle).*");

  /** What one run of a handler has done. */
  private static final class Run {
    String impurity;
    boolean hasSeeded;
  }

  private static final ThreadLocal<Run> RUN = new ThreadLocal<>();

  private PurityWatch() {}

  /** Writes a jar that names this class, which the JVM then takes from its class path. */
  static Path agentJar() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", PurityWatch.class.getName());
    Path jar = Files.createTempFile("troupe-purity", ".jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  static void begin() {
    RUN.set(new Run());
  }

  /** The first impure call since {@link #begin}; always empty in a JVM without the agent. */
  static Optional<String> end() {
    Optional<String> impurity = Optional.ofNullable(RUN.get().impurity);
    RUN.remove();
    return impurity;
  }

  /** Called by the watched code, before the call that it names. */
  public static void onCall(Object lastOperand, String call) {
    Run run = RUN.get();
    if (run == null || run.impurity != null) {
      return;
    }
    run.hasSeeded |= SEEDS.matcher(call).matches();
    boolean impure =
        SOURCE.matcher(call).matches()
            || String.valueOf(lastOperand).matches(".*System(Clock|InstantSource).*")
            || (DRAWS.matcher(call).matches() && !run.hasSeeded);
    StackWalker stack = StackWalker.getInstance();
    // A library may read the clock once, when a handler happens to load it.
    if (impure && stack.walk(all -> all.noneMatch(it -> it.getMethodName().equals("<clinit>")))) {
      String name = call.substring(0, call.indexOf('(')).replaceFirst(".*/", "");
      run.impurity =
          "%s() at %s"
              .formatted(
                  name.replaceFirst("(.*)\\.<init>", "new $1"),
                  stack.walk(all -> all.skip(1).findFirst()).orElseThrow());
    }
  }

  /** Called by the JVM. */
  public static void premain(String arguments, Instrumentation jvm) {
    jvm.addTransformer(
        new ClassFileTransformer() {
          @Override
          public byte[] transform(
              ClassLoader loader,
              String name,
              Class<?> old,
              ProtectionDomain domain,
              byte[] bytes) {
            boolean watches =
                ClassLoader.getSystemClassLoader().equals(loader)
                    && !name.startsWith("jdk/")
                    && !UNWATCHED.matcher(name).matches();
            return watches ? watched(bytes) : null;
          }
        });
  }

  private static byte[] watched(byte[] original) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] exceptions) {
            return new Calls(super.visitMethod(access, name, type, signature, exceptions));
          }
        },
        0);
    return writer.toByteArray();
  }

  private static final class Calls extends MethodVisitor {
    Calls(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String type, boolean ofInterface) {
      String call = owner + "." + name + type;
      if (READS_CLOCK.matcher(call).matches()) {
        report(Opcodes.DUP, call);
      } else if (SOURCE.matcher(call).matches()
          || SEEDS.matcher(call).matches()
          || DRAWS.matcher(call).matches()) {
        report(Opcodes.ACONST_NULL, call);
      }
      super.visitMethodInsn(opcode, owner, name, type, ofInterface);
    }

    /** A method reference, such as {@code LocalDate::now}, counts where it is made. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String type, Handle bootstrap, Object... arguments) {
      for (Object argument : arguments) {
        if (argument instanceof Handle method) {
          String call = method.getOwner() + "." + method.getName() + method.getDesc();
          if (SOURCE.matcher(call).matches()) {
            report(Opcodes.ACONST_NULL, call);
          }
        }
      }
      super.visitInvokeDynamicInsn(name, type, bootstrap, arguments);
    }

    private void report(int pushOperand, String call) {
      super.visitInsn(pushOperand);
      super.visitLdcInsn(call);
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          Type.getInternalName(PurityWatch.class),
          "onCall",
          "(Ljava/lang/Object;Ljava/lang/String;)V",
          false);
    }
  }
}
