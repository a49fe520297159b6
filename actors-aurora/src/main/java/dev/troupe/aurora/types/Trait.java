package dev.troupe.aurora.types;

/** A fact about a parameter's uses beside its type. Nodes exchange the names. */
public enum Trait {
  STORED,
  COMPARED,
  /** It is compared with a value whose type only the row shows. */
  MEETS_UNTYPED,
  /** It is compared with a column whose default is SQLite's clock, in UTC. */
  MEETS_UTC,
  /** A date function reads it, or it is compared with the result of one. */
  MOMENT,
  /** Some use takes any text, so a text that its type cannot read is no mistake. */
  MAY_BE_TEXT,
  /** It is a bound or an operand, which may be a fraction even among whole numbers. */
  FRACTION,
  /** It meets a decimal column with more digits than a double has. */
  WIDE,
  /** It is one of several values, as in coalesce, of which some may be wider times. */
  KEEPS_HOUR,
  DIVIDES
}
