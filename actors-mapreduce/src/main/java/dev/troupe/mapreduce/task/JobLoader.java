package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.check.ParameterCheck;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.version.CodeVersion;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarFile;
import org.apache.pekko.annotation.InternalApi;

/**
 * Makes the description of a job from its class, as whoever starts it does: what does not fit is
 * seen before anything runs. The class comes from jars on the local disk, or is one that Troupe
 * brings. It sees the classes that its tasks will see, and Troupe's libraries only where the jars
 * lack a class.
 */
@InternalApi
public final class JobLoader implements AutoCloseable {

  /** Calls a job's own code. */
  public interface Call<T, A extends Exception, B extends Exception> {
    T run() throws A, B;
  }

  private final URLClassLoader loader;

  /** One job for each mapper and kind of input. */
  private final Map<String, JobSpec> described = new TreeMap<>();

  /** The classes that tasks use besides a job's own, such as those of a pipeline's functions. */
  private final Set<String> used = new HashSet<>();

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
  public static JobLoader of(ClassLoader application) {
    return new JobLoader(new URLClassLoader(new URL[0], application));
  }

  /** Loads what checking a job's jar needs, for a thread that has time before the jar is known. */
  public static void prepareForJars() throws IOException {
    LibraryCheck.loadParser();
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
    return describeAlone(job(name), inputs, outputFolder, parameters, jar);
  }

  /** Likewise for a job that is no chain's step, so that all parameters must be meant for it. */
  public JobSpec describeAlone(
      Job job,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters,
      Optional<String> jar) {
    ParameterCheck.checkNames(job.getClass(), parameters);
    JobSpec spec = describe(job, inputs, outputFolder, parameters, jar);
    ParameterCheck.checkEffect(job.getClass(), parameters, List.of(spec));
    return spec;
  }

  /** Likewise, for a job that {@link #job} or a chain of this loader has made. */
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
            LibraryCheck.check(spec, ofJars);
          }
          ParameterCheck.checkSetByCode(spec.parameters(), parameters);
          MapperInputs.of(spec)
              .forEach(input -> described.put(input.mapper() + InputKinds.of(input), input));
          JobClasses classes = classes(spec);
          MapperInputs.of(spec).forEach(Inputs::check);
          return TableWrite.isAskedBy(spec) && !TableWrite.isStep(spec)
              ? TableWrite.withColumns(spec, classes.outputColumns())
              : spec;
        });
  }

  /** Notes that the tasks of later jobs use this class. */
  public void uses(String type) {
    used.add(type.replace('/', '.'));
  }

  /** A job or chain from the class path with its {@link CodeVersion}; a jar needs none. */
  public JobSpec withVersion(JobSpec job) {
    if (job.jar().isPresent() || "false".equals(job.parameters().get(LibraryCheck.PARAMETER))) {
      return job;
    }
    List<String> classes = new ArrayList<>(used);
    classes.addAll(
        ChainJob.is(job) ? List.of(job.parameters().get(ChainJob.CLASS)) : JobClasses.names(job));
    return CodeVersion.stamp(job, classes, loader.getParent());
  }

  /** Throws an {@link InvalidJobException} for a parameter that no step so far has looked at. */
  void checkEffect(Chain chain, Map<String, String> parameters) {
    ParameterCheck.checkEffect(chain.getClass(), parameters, List.copyOf(described.values()));
  }

  /** Throws an {@link InvalidJobException} if a pipeline is sure to need a missing class. */
  public void checkLibraries(String pipeline, Map<String, String> parameters) {
    if (loader instanceof JobClassLoader ofJars) {
      LibraryCheck.check(List.of(pipeline), parameters, ofJars);
    }
  }

  /** Runs code that only this process runs. A job may use Troupe's libraries there. */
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
  public Job job(String name) {
    return make(name, Job.class);
  }

  /** Makes the chain of this class; empty if the class is none. */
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
