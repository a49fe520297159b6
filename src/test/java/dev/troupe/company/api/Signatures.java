package dev.troupe.company.api;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/** Imports classes without their methods' code, on which ArchUnit would spend most of its time. */
final class Signatures {
  private Signatures() {}

  /** Of the class files below these folders; they pass through a new jar. */
  static JavaClasses of(List<Path> folders, Path jar) throws IOException {
    Set<String> names = new HashSet<>();
    try (JarOutputStream out =
        new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      for (Path folder : folders) {
        for (Path file : classFiles(folder)) {
          ClassReader whole = new ClassReader(Files.readAllBytes(file));
          // A class that has moved to another module may have left its file behind.
          if (names.add(whole.getClassName())) {
            ClassWriter bare = new ClassWriter(0);
            whole.accept(bare, ClassReader.SKIP_CODE);
            out.putNextEntry(new JarEntry(whole.getClassName() + ".class"));
            out.write(bare.toByteArray());
          }
        }
      }
    }
    try (JarFile packed = new JarFile(jar.toFile())) {
      return new ClassFileImporter().importJar(packed);
    }
  }

  private static List<Path> classFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".class")).toList();
    }
  }
}
