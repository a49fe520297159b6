package dev.troupe.app.mapreduce.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.mapreduce.source.Fingerprint.Kind;
import dev.troupe.mapreduce.api.InvalidJobException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.ForwardingJavaFileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * One run of the JDK's compiler, into memory. It takes a fingerprint of each thing on disk before
 * the compiler reads that.
 */
final class Javac extends ForwardingJavaFileManager<StandardJavaFileManager> {

  /** They have the types and the annotations of columns. */
  static final String IMPLIED_IMPORTS =
      " import dev.troupe.mapreduce.api.*; import java.math.*; import java.time.*; import java.util.*;";

  private static final Pattern QUERY = Pattern.compile("\\bextends\\s+Query\\b");
  private static final Pattern ONE_IMPORT =
      Pattern.compile("(?m)^\\h*import\\s+dev\\.troupe\\.mapreduce\\.pipeline\\.\\*;");

  private final Path root;
  private final List<Fingerprint> used;
  private final Map<String, ByteArrayOutputStream> classes = new TreeMap<>();

  /** The sources that the compiler may read. Only those that give a class count as used. */
  private final Map<URI, Fingerprint> offered = new HashMap<>();

  private Javac(StandardJavaFileManager files, Path root, List<Fingerprint> used) {
    super(files);
    this.root = root;
    this.used = used;
  }

  /**
   * Returns the jar of a file, and of those below the root that it needs.
   *
   * @param used gets all else that has decided the result
   * @throws InvalidJobException with the compiler's messages
   */
  static byte[] jar(Path source, Path root, List<String> options, List<Fingerprint> used)
      throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (Javac javac = new Javac(compiler.getStandardFileManager(null, null, UTF_8), root, used)) {
      StringWriter messages = new StringWriter();
      JavaFileObject file =
          javac.fileManager.getJavaFileObjects(source.toAbsolutePath()).iterator().next();
      JavaCompiler.CompilationTask task =
          compiler.getTask(messages, javac, null, options, null, List.of(withImpliedImports(file)));
      // These include the jars that a manifest names.
      for (Path library : javac.fileManager.getLocationAsPaths(StandardLocation.CLASS_PATH)) {
        used.add(Fingerprint.of(Kind.LIBRARY, library.toAbsolutePath()));
      }
      if (!task.call()) {
        used.addAll(javac.offered.values()); // any of them may have the mistake
        String text = messages.toString().replace(IMPLIED_IMPORTS, "");
        throw new InvalidJobException(source + " does not compile:\n" + text.stripTrailing());
      }
      return javac.pack();
    }
  }

  /**
   * Gives a {@code Query}'s file more imports, as jshell adds some. They join the line of the one
   * import, so that all lines keep their numbers.
   */
  private static JavaFileObject withImpliedImports(JavaFileObject file) {
    return new ForwardingJavaFileObject<>(file) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
        String text = super.getCharContent(ignoreEncodingErrors).toString();
        return QUERY.matcher(text).find()
            ? ONE_IMPORT.matcher(text).replaceFirst("$0" + IMPLIED_IMPORTS)
            : text;
      }
    };
  }

  @Override
  public Iterable<JavaFileObject> list(
      Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse)
      throws IOException {
    if (location != StandardLocation.SOURCE_PATH) {
      return super.list(location, name, kinds, recurse);
    }
    used.add(Fingerprint.of(Kind.PACKAGE, root.resolve(name.replace('.', '/'))));
    // The compiler also asks for all other files, which may be large data.
    Iterable<JavaFileObject> sources =
        super.list(location, name, Set.of(JavaFileObject.Kind.SOURCE), recurse);
    for (JavaFileObject source : sources) {
      offered.putIfAbsent(source.toUri(), Fingerprint.of(Kind.SOURCE, fileManager.asPath(source)));
    }
    return sources;
  }

  /** A job is in no module, whatever {@code module-info.java} lies beside it. */
  @Override
  public JavaFileObject getJavaFileForInput(
      Location location, String name, JavaFileObject.Kind kind) throws IOException {
    return name.equals("module-info")
            && (location == StandardLocation.SOURCE_PATH
                || location == StandardLocation.CLASS_OUTPUT)
        ? null
        : super.getJavaFileForInput(location, name, kind);
  }

  @Override
  public JavaFileObject getJavaFileForOutput(
      Location location, String name, JavaFileObject.Kind kind, FileObject source) {
    Fingerprint sibling = offered.remove(source.toUri());
    if (sibling != null) {
      used.add(sibling);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    classes.put(name.replace('.', '/') + kind.extension, bytes);
    return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
      @Override
      public OutputStream openOutputStream() {
        return bytes;
      }
    };
  }

  private byte[] pack() throws IOException {
    ByteArrayOutputStream jar = new ByteArrayOutputStream();
    try (JarOutputStream out = new JarOutputStream(jar)) {
      for (Map.Entry<String, ByteArrayOutputStream> entry : classes.entrySet()) {
        out.putNextEntry(new JarEntry(entry.getKey()));
        entry.getValue().writeTo(out);
      }
    }
    return jar.toByteArray();
  }
}
