package dev.troupe.userjob;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Mapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Serializable;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.spi.FileTypeDetector;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A mapper that counts what it finds in its JVM, and then leaves what its parameter names. It lies
 * outside MapReduce's packages, so that a job's loader takes it from the job's jar.
 */
public final class Leaves implements Mapper<Long, String, String, Long> {

  private record Pair(String name, Pair next) implements Serializable {}

  private static final List<Object> FIELD = new ArrayList<>();
  private static final ThreadLocal<Object> OF_THREAD = new ThreadLocal<>();

  /** A class of its own, which only that case loads. */
  private static final class Logs {
    static void silence() {
      Logger.getLogger("").setLevel(Level.OFF);
    }
  }

  /** A provider that the JDK loads once for each process. */
  public static final class Detector extends FileTypeDetector {
    @Override
    public String probeContentType(Path path) {
      return "text/x-own";
    }
  }

  private static final class Native {
    @SuppressWarnings("UnusedMethod")
    private static native void call();
  }

  @Override
  public void map(Long offset, String line, Context<String, Long> context) throws Exception {
    context.count("process", ProcessHandle.current().pid());
    String found =
        String.join(
            " ",
            read(Leaves.class.getResource("/of-the-job")),
            FIELD.size() + " " + OF_THREAD.get() + " " + System.getProperty("left"),
            Locale.getDefault(Locale.Category.FORMAT) + " " + TimeZone.getDefault().getID(),
            Thread.currentThread().getName() + " " + Thread.activeCount());
    context.count(found, 1);
    leave(context.parameters().get("leave"), context);
  }

  private static String read(URL file) throws IOException {
    try (InputStream in = file.openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @SuppressWarnings("StreamResourceLeak") // a leak is one of the cases
  private static void leave(String what, Context<String, Long> context) throws Exception {
    switch (what) {
      case "static field" -> FIELD.add(new Leaves());
      case "full heap" -> {
        for (long left = Runtime.getRuntime().maxMemory() / 2; left > 0; left -= 1 << 20) {
          FIELD.add(new byte[1 << 20]);
        }
      }
      case "thread-local" -> OF_THREAD.set(new Leaves());
      case "thread's name" -> Thread.currentThread().setName("renamed");
      case "records" -> context.count(useRecords(), 1);
      case "program" -> new ProcessBuilder("true").start().waitFor();
      case "thread" -> new Thread(LockSupport::park, "stays").start();
      case "property" -> System.setProperty("left", "yes");
      case "property taken back" -> {
        System.setProperty("left", "yes");
        System.clearProperty("left");
      }
      case "merged property" -> System.getProperties().merge("left", "yes", (a, b) -> b);
      case "locale" -> Locale.setDefault(Locale.Category.FORMAT, Locale.GERMANY);
      case "time zone" -> TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of("Asia/Tokyo")));
      case "stream" -> System.setOut(new PrintStream(OutputStream.nullOutputStream()));
      case "closed output" -> new FileOutputStream(FileDescriptor.out).close();
      case "listing" -> context.count("names", Files.newDirectoryStream(Path.of("/")).hashCode());
      case "shutdown hook" -> Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
      case "search for providers", "provider" ->
          context.count("type " + Files.probeContentType(Path.of("unknown")), 1);
      case "logger" -> Logs.silence();
      case "native method" -> FIELD.add(new Native());
      case "system resource" ->
          context.count("system: " + read(ClassLoader.getSystemResource("of-the-job")), 1);
      default -> context.count(what, 1);
    }
  }

  /** The JDK's support for records and for their serialization has caches that name classes. */
  private static String useRecords() throws IOException, ClassNotFoundException {
    Pair pair = new Pair("a", new Pair("b", null));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(pair);
    }
    Object copy = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    return copy + " " + (copy.equals(pair) && copy.hashCode() == pair.hashCode());
  }
}
