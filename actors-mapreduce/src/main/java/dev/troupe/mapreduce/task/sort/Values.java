package dev.troupe.mapreduce.task.sort;

/** The values of one key, one after the other, as bytes. */
public interface Values {

  /** Goes to the next value, which the other methods show until this is called again. */
  boolean next();

  /** The array in which the value is. */
  byte[] array();

  /** Where in the array it begins. */
  int offset();

  int length();

  /** Values that are all equal. */
  interface Repeated extends Values {
    /** Goes past the values behind the current one, and returns how many they are. */
    int skipRest();
  }
}
