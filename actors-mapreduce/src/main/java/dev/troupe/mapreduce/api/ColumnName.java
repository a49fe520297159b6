package dev.troupe.mapreduce.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the column that a record's component is read from and written to, as in {@code record
 * Order(@ColumnName("Order #") long id)}. Without it the column has the component's name.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface ColumnName {

  /** The column's name. */
  String value();
}
