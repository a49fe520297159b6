package dev.troupe.mapreduce.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The type that a record's {@code BigDecimal} gets in Parquet. Without it the type is {@code
 * decimal(38, 18)}, as in Spark. A value that would have to be rounded fails the job.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Decimal {
  /** The number of digits in all, from 1 to 38. */
  int precision() default 18;

  /** The number of digits after the point. */
  int scale();
}
