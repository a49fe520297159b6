package dev.troupe.mapreduce.task.sandbox;

import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Chooses the files of the machine that a sandbox sees, all of them read only. */
final class SystemView {

  private static final List<String> PROGRAMS =
      List.of(
          "/usr",
          "/bin",
          "/sbin",
          "/lib",
          "/lib32",
          "/lib64",
          "/sys/devices/system/cpu",
          "/sys/kernel/mm/transparent_hugepage",
          "/etc/ssl/certs",
          "/etc/ssl/openssl.cnf",
          "/etc/pki/ca-trust",
          "/etc/pki/java",
          "/etc/pki/tls/certs");

  /** Programs need these. The rest of /etc may have secrets that the node's account can read. */
  private static final String IN_ETC =
      "{alternatives,ld.so.*,passwd,group,nsswitch.conf,hosts,resolv.conf,localtime,timezone,"
          + "protocols,services,gai.conf,host.conf,locale.*,os-release,*_version,mime.types,magic*,"
          + "fonts,terminfo,papersize,xml,crypto-policies,java*,python*,perl,php,R,matplotlibrc,"
          + "ImageMagick*,texmf}";

  private final List<Path> hidden;

  /** Bubblewrap's options, by the path that they make. A folder sorts before its content. */
  private final SortedMap<Path, List<String>> mounts = new TreeMap<>();

  private final List<Path> masks = new ArrayList<>();

  private SystemView(List<Path> hidden) {
    this.hidden = hidden;
  }

  /** Bubblewrap's options for the system's programs, and for a JVM that needs these files. */
  static List<String> options(SandboxSettings settings, List<Path> ofJvm) throws IOException {
    List<Path> hidden = new ArrayList<>();
    for (Path path : settings.hidden()) {
      if (Files.exists(path)) {
        hidden.add(path.toRealPath());
      }
    }
    SystemView view = new SystemView(hidden);
    for (String name : PROGRAMS) {
      view.showOrLink(Path.of(name));
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/etc"), IN_ETC)) {
      for (Path file : files) {
        view.show(file);
      }
    }
    for (Path path : settings.readOnly()) {
      view.show(path);
    }
    for (Path path : ofJvm) {
      view.show(path);
      for (Path library : librariesOf(path)) {
        view.show(library.getParent()); // a mount for each jar would slow the start
        view.show(library.toRealPath());
      }
    }
    return view.options();
  }

  /** The entries of a jar's {@code Class-Path}. */
  private static List<Path> librariesOf(Path jar) throws IOException {
    if (!Files.isRegularFile(jar) || !jar.toString().endsWith(".jar")) {
      return List.of();
    }
    try (JarFile file = new JarFile(jar.toFile(), false)) {
      Manifest manifest = Objects.requireNonNullElseGet(file.getManifest(), Manifest::new);
      String entries = manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      URI base = jar.toRealPath().toUri();
      return Stream.ofNullable(entries)
          .flatMap(all -> Stream.of(all.strip().split(" +", -1)))
          .filter(entry -> !entry.isEmpty())
          .map(entry -> Path.of(base.resolve(entry)))
          .filter(Files::exists)
          .toList();
    }
  }

  private void showOrLink(Path path) throws IOException {
    if (path.getNameCount() == 1 && Files.isSymbolicLink(path)) {
      mounts.put(
          path, List.of("--symlink", Files.readSymbolicLink(path).toString(), path.toString()));
    } else {
      show(path);
    }
  }

  private void show(Path given) throws IOException {
    Path path = given.toAbsolutePath().normalize();
    if (!Files.exists(path)) {
      return;
    }
    Path real = path.toRealPath();
    if (!isShown(path)) {
      mounts.put(path, List.of("--ro-bind", real.toString(), path.toString()));
      hidden.stream()
          .filter(secret -> secret.startsWith(real) && !secret.equals(real))
          .forEach(secret -> mask(secret, path.resolve(real.relativize(secret))));
    }
    if (!real.equals(path) && !path.startsWith("/etc")) {
      show(real);
    }
  }

  private boolean isShown(Path path) {
    for (Path at = path; at != null; at = at.getParent()) {
      if (mounts.containsKey(at)) {
        return !mounts.get(at).get(0).equals("--tmpfs");
      }
    }
    return false;
  }

  /** The node's folder or key may lie among the programs, as below /usr/local. */
  private void mask(Path real, Path inside) {
    if (Files.isDirectory(real)) {
      mounts.put(inside, List.of("--tmpfs", inside.toString()));
      masks.add(inside);
    } else {
      mounts.put(inside, List.of("--ro-bind", "/dev/null", inside.toString()));
    }
  }

  private List<String> options() {
    List<String> options = new ArrayList<>();
    mounts.values().forEach(options::addAll);
    masks.forEach(folder -> options.addAll(List.of("--remount-ro", folder.toString())));
    return options;
  }
}
