package dev.troupe.bench.drawn;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** The chance of one table or work, which does not depend on what else is drawn. */
final class Dice {
  private final Random random;

  Dice(long seed, String purpose) {
    long mixed = new SplittableRandom(seed).nextLong() + purpose.hashCode();
    random = new Random(new SplittableRandom(mixed).nextLong());
  }

  boolean chance(double share) {
    return random.nextDouble() < share;
  }

  int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  /** A number of which each order of magnitude is as likely. */
  long magnitude(long min, long max) {
    return Math.round(min * Math.pow((double) max / min, random.nextDouble()));
  }

  @SafeVarargs
  final <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  <T> T among(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }
}
