package dev.troupe.mapreduce.pipeline.type;

import java.io.Serializable;
import java.security.SecureRandom;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Carries the JDK's random generators in a plan, and seeds them anew where it is read. */
final class Generators {

  /** Stands for a generator that cannot be serialized. */
  private record Seeded(String algorithm, long seed) implements Serializable {
    private Object readResolve() {
      return algorithm.equals(SplittableRandom.class.getSimpleName())
          ? new SplittableRandom(seed)
          : RandomGeneratorFactory.of(algorithm).create(seed);
    }
  }

  private Generators() {}

  private static boolean needsStandIn(Object object) {
    return object instanceof SplittableRandom
        || (object instanceof RandomGenerator
            && object.getClass().getPackageName().matches("jdk\\.(internal\\.)?random"));
  }

  /** The object, or what is written in its place. */
  static Object written(Object object) {
    return needsStandIn(object)
        ? new Seeded(object.getClass().getSimpleName(), ((RandomGenerator) object).nextLong())
        : object;
  }

  /** The object; if it is a generator, with the seed that follows from its next number. */
  static Object reseeded(Object object, LongUnaryOperator seeds) {
    if (needsStandIn(object)) {
      long seed = seeds.applyAsLong(((RandomGenerator) object).nextLong());
      return new Seeded(object.getClass().getSimpleName(), seed).readResolve();
    } else if (object instanceof SecureRandom) {
      return object.getClass() == SecureRandom.class ? new SecureRandom() : object;
    } else if (object instanceof Random random && !(object instanceof ThreadLocalRandom)) {
      random.setSeed(seeds.applyAsLong(random.nextLong()));
    }
    return object;
  }
}
