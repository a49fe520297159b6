package dev.troupe.kryo;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a renamed component of a record, or constant of an enum. Without the mark it counts as
 * another one, and bytes with its first name are refused.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface StoredAs {
  /** The name that it had first. */
  String value();
}
