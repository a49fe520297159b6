package dev.troupe.aurora.postgres.wire;

/** Which values travel in binary form. No code means text, and a single one counts for all. */
public final class Formats {
  public static final Formats TEXT = new Formats(new boolean[0]);

  private final boolean[] binary;

  private Formats(boolean[] binary) {
    this.binary = binary;
  }

  public static Formats read(Message message) {
    boolean[] binary = new boolean[message.int16()];
    for (int i = 0; i < binary.length; i++) {
      int code = message.int16();
      if (code > 1) {
        throw new PgError("22023", "unsupported format code: " + code);
      }
      binary[i] = code == 1;
    }
    return new Formats(binary);
  }

  public void check(int values) {
    if (binary.length > 1 && binary.length != values) {
      throw new PgError(
          "08P01", "bind message has " + binary.length + " formats for " + values + " values");
    }
  }

  public int count() {
    return binary.length;
  }

  public boolean isBinary(int index) {
    return binary.length > 0 && binary[binary.length == 1 ? 0 : index];
  }
}
