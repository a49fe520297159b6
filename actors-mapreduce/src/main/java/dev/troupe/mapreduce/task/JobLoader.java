package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.input.Inputs;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * Makes the description of a job from its class, as whoever starts it does: what does not fit is
 * seen before anything runs. The class comes from jars on the local disk, or is one that Troupe
 * brings. It sees the classes that its tasks will see, and Troupe's libraries only where the jars
 * lack a class.
 */
public final class JobLoader implements AutoCloseable {

  /** Calls a job's own code. */
  @InternalApi
  public interface Call<T, A extends Exception, B extends Exception> {
    T run() throws A, B;
  }

  private final URLClassLoader loader;
  private final Set<String> warned = new HashSet<>();
  private boolean described;
  private Consumer<String> warnings = text -> LoggerFactory.getLogger(JobLoader.class).warn(text);

  /** Throws an {@link InvalidJobException} if there is no such jar. */
  public JobLoader(Optional<Path> jar) {
    this(loader(jar.stream().toList()));
  }

  private JobLoader(URLClassLoader loader) {
    this.loader = loader;
  }

  /** For a job's jar and its libraries; throws an {@link InvalidJobException} if one is no jar. */
  public static JobLoader of(List<Path> jars) {
    return new JobLoader(loader(jars));
  }

  /** For jobs on an application's class path. */
  @InternalApi
  public static JobLoader of(ClassLoader application) {
    return new JobLoader(new URLClassLoader(new URL[0], application));
  }

  /** Loads what checking a job's jar needs, for a thread that has time before the jar is known. */
  @InternalApi
  public static void prepareForJars() throws IOException {
    LibraryCheck.loadParser();
  }

  /** Says who is told of a doubtful class or parameter; without this, the log is. */
  @InternalApi
  public JobLoader warningsTo(Consumer<String> reader) {
    warnings = reader;
    return this;
  }

  private static URLClassLoader loader(List<Path> jars) {
    jars.forEach(JobLoader::check);
    return jars.isEmpty()
        ? new URLClassLoader(new URL[0], JobLoader.class.getClassLoader())
        : new JobClassLoader(jars);
  }

  private static void check(Path jar) {
    if (!Files.isReadable(jar)) {
      throw new InvalidJobException("there is no jar " + jar);
    }
    if (Files.isRegularFile(jar)) {
      try {
        new JarFile(jar.toFile()).close();
      } catch (IOException e) {
        throw new InvalidJobException(jar + " is no jar: " + e.getMessage(), e);
      }
    }
  }

  /**
   * The description of the job with this class, whose parts are checked.
   *
   * @param inputs paths in GFS
   * @param outputFolder path in GFS
   * @param parameters what {@code -D} sets
   * @param jar path in GFS that the jar will have
   */
  public JobSpec describe(
      String name,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters,
      Optional<String> jar) {
    return describe(job(name), inputs, outputFolder, parameters, jar);
  }

  /** Likewise, for a job that {@link #job} or a chain of this loader has made. */
  @InternalApi
  public JobSpec describe(
      Job job,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters,
      Optional<String> jar) {
    return call(
        job.getClass().getName(),
        () -> {
          JobSpec spec =
              defining(() -> JobBuilder.describe(job, inputs, outputFolder, parameters, jar));
          if (loader instanceof JobClassLoader ofJars) {
            LibraryCheck.check(spec, ofJars).ifPresent(warnings);
          }
          warnOfParameters(spec);
          JobClasses classes = classes(spec);
          MapperInputs.of(spec).forEach(Inputs::check);
          return TableWrite.isAskedBy(spec) && !TableWrite.isStep(spec)
              ? TableWrite.withColumns(spec, classes.outputColumns())
              : spec;
        });
  }

  /** Warns at a chain's submission, since nobody may read what its driver prints. */
  @InternalApi
  public void warnOfChain(JobSpec chain) {
    ParameterWarnings.of(chain).forEach(this::warnOnce);
  }

  /** A warning if a pipeline's code uses a class that its jars lack. */
  @InternalApi
  public Optional<String> missingLibrary(String pipeline, Map<String, String> parameters) {
    return loader instanceof JobClassLoader ofJars
        ? LibraryCheck.check(List.of(pipeline), parameters, ofJars)
        : Optional.empty();
  }

  private void warnOfParameters(JobSpec spec) {
    ParameterWarnings.of(spec).forEach(this::warnOnce);
    if (!described) { // the later steps of a chain inherit its parameters, and read other files
      ParameterWarnings.unusedCsv(spec).ifPresent(this::warnOnce);
    }
    described = true;
  }

  /** Tells the user, unless an earlier step of the chain has. */
  @InternalApi
  public void warnOnce(String text) {
    if (warned.add(text)) {
      warnings.accept(text);
    }
  }

  /**
   * Runs code that only this process runs. Jars for release 0.2 may use Troupe's libraries there.
   */
  private <T, A extends Exception> T defining(Call<T, A, A> code) throws A {
    if (!(loader instanceof JobClassLoader ofJars)) {
      return code.run();
    }
    ofJars.lend(true);
    try {
      return code.run();
    } finally {
      ofJars.lend(false);
    }
  }

  /** Makes the job of this class. */
  @InternalApi
  public Job job(String name) {
    return make(name, Job.class);
  }

  /** Makes the chain of this class; empty if the class is none. */
  @InternalApi
  public Optional<Chain> chain(String name) {
    return Chain.class.isAssignableFrom(load(name))
        ? Optional.of(make(name, Chain.class))
        : Optional.empty();
  }

  private Class<?> load(String name) {
    try {
      return this.<Class<?>, ClassNotFoundException, RuntimeException>call(
          name, () -> defining(() -> Class.forName(name, true, loader)));
    } catch (ClassNotFoundException e) {
      throw new InvalidJobException("there is no class " + name, e);
    } catch (ExceptionInInitializerError e) {
      throw new InvalidJobException("the class " + name + " fails to load: " + e.getCause(), e);
    } catch (LinkageError e) {
      throw new InvalidJobException("the class " + name + " cannot be loaded: " + e, e);
    }
  }

  private <T> T make(String name, Class<T> contract) {
    Class<?> type = load(name);
    if (!contract.isAssignableFrom(type)) {
      throw new InvalidJobException(name + " does not implement " + contract.getName());
    }
    try {
      return contract.cast(
          this.<Object, ReflectiveOperationException, RuntimeException>call(
              name, () -> defining(() -> type.getDeclaredConstructor().newInstance())));
    } catch (InvocationTargetException e) {
      throw new InvalidJobException("the constructor of " + name + " fails: " + e.getCause(), e);
    } catch (ReflectiveOperationException e) {
      throw new InvalidJobException(
          name + " needs to be public, with a public constructor without parameters: " + e, e);
    }
  }

  /**
   * Runs code of the job as a task would: libraries find their services through the thread's class
   * loader.
   *
   * @param who is named if the code misses a class
   */
  @InternalApi
  public <T, A extends Exception, B extends Exception> T call(String who, Call<T, A, B> code)
      throws A, B {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return code.run();
    } catch (NoClassDefFoundError | TypeNotPresentException e) {
      if (e.getCause() instanceof ClassNotFoundException missed) {
        throw new InvalidJobException(LibraryCheck.lacks(who, missed), e);
      }
      throw e;
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** The classes of a job that this has described. */
  public JobClasses classes(JobSpec spec) {
    return new JobClasses(spec, loader);
  }

  /** Finds the job's classes, as {@link LocalRunner} needs it. */
  public ClassLoader classLoader() {
    return loader;
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
