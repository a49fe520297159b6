package dev.troupe.mapreduce.pipeline.review;

import static dev.troupe.mapreduce.task.version.CodeVersion.authorOf;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * The class files of a pipeline's author, whose packages begin with the same two names as the
 * pipeline's. Libraries are not read: they are large, and their static fields are their own affair.
 */
final class UserClasses {

  private final String pipeline;
  private final ClassLoader loader;
  private final Map<String, Optional<ClassNode>> parsed = new HashMap<>();

  UserClasses(Class<?> type) {
    pipeline = Type.getInternalName(type).replaceFirst("\\$\\$Lambda.*", "");
    loader = type.getClassLoader();
  }

  /** The pipeline's class, or the one that has its lambda. */
  String pipeline() {
    return pipeline;
  }

  boolean has(String name) {
    return name.startsWith("dev/troupe/")
        ? packageOf(name).equals(packageOf(pipeline))
        : authorOf(name).equals(authorOf(pipeline));
  }

  private static String packageOf(String name) {
    return name.substring(0, name.lastIndexOf('/') + 1);
  }

  Optional<ClassNode> find(String name) {
    return name != null && has(name) ? parsed.computeIfAbsent(name, this::parse) : Optional.empty();
  }

  private Optional<ClassNode> parse(String name) {
    try (InputStream in = loader.getResourceAsStream(name + ".class")) {
      ClassNode type = new ClassNode();
      new ClassReader(in).accept(type, ClassReader.SKIP_FRAMES);
      return Optional.of(type);
    } catch (IOException | IllegalArgumentException missingOrNewerThanAsm) {
      return Optional.empty();
    }
  }

  /** The field of the author's that this instruction uses; else null. */
  Field field(FieldInsnNode use) {
    try {
      Class<?> type =
          has(use.owner) ? Class.forName(use.owner.replace('/', '.'), false, loader) : null;
      for (; type != null && has(Type.getInternalName(type)); type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (field.getName().equals(use.name) && field.trySetAccessible()) {
            return field;
          }
        }
      }
      return null;
    } catch (ClassNotFoundException | LinkageError reportedWhereItIsNeeded) {
      return null;
    }
  }
}
