package com.example.versions;

/** The current version of a class, of which a test compiles an earlier one. */
public final class Price {
  private Price() {}

  public static int of() {
    return 100;
  }
}
