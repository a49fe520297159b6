package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.formats.ColumnValues;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.BadValue;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What a file's metadata says about its rows, or about a part of them. It refuses a column with a
 * {@link BadValue}. Programs pass metadata on while they change columns, so a meaning leaves alone
 * any stored type that it does not expect.
 */
public interface Meaning {
  Meaning AS_STORED = new Meaning() {};

  String ELEMENT = "element";
  String KEY = "key";
  String VALUE = "value";

  /** Of a record's field, a list's {@link #ELEMENT}, or a map's {@link #KEY} or {@link #VALUE}. */
  default Meaning part(String name) {
    return AS_STORED;
  }

  default StoredType scalar(StoredType stored) {
    return stored;
  }

  /** For a list, map or record, whose parts have got their meanings already. */
  default ColumnValues nested(ColumnValues stored) {
    return stored;
  }

  default Meaning andThen(Meaning next) {
    Meaning first = this;
    return new Meaning() {
      @Override
      public Meaning part(String name) {
        return first.part(name).andThen(next.part(name));
      }

      @Override
      public StoredType scalar(StoredType stored) {
        return next.scalar(first.scalar(stored));
      }

      @Override
      public ColumnValues nested(ColumnValues stored) {
        return next.nested(first.nested(stored));
      }
    };
  }

  static Meaning ofParts(Function<String, Meaning> parts) {
    return new Meaning() {
      @Override
      public Meaning part(String name) {
        return parts.apply(name);
      }
    };
  }

  /** For a scalar, or for all scalars within a nested value. */
  static Meaning ofScalars(UnaryOperator<StoredType> change) {
    return new Meaning() {
      @Override
      public Meaning part(String name) {
        return this;
      }

      @Override
      public StoredType scalar(StoredType stored) {
        return change.apply(stored);
      }
    };
  }

  static Meaning ofNested(UnaryOperator<ColumnValues> change) {
    return new Meaning() {
      @Override
      public ColumnValues nested(ColumnValues stored) {
        return change.apply(stored);
      }
    };
  }

  /** Every column has a scalar somewhere, so this refuses nested ones too. */
  static Meaning refused(String type, String remedy) {
    return ofScalars(
        stored -> {
          throw new BadValue("jobs do not read " + type + "; " + remedy);
        });
  }

  static Meaning variant() {
    return refused("a variant", "store it as a string of JSON, as Spark's to_json does");
  }
}
