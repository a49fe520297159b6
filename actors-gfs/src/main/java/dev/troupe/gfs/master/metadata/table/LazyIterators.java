package dev.troupe.gfs.master.metadata.table;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Iterators that do no work before they are asked. The iterator of a {@code Stream} would take in
 * all that a {@code flatMap} gives, which here may be millions of rows. No element is null.
 */
public final class LazyIterators {

  private LazyIterators() {}

  /** What the source gives, up to its first null. */
  public static <T> Iterator<T> generate(Supplier<T> source) {
    return new Iterator<>() {
      private T next;
      private boolean ended;

      @Override
      public boolean hasNext() {
        if (next == null && !ended) {
          next = source.get();
          ended = next == null;
        }
        return !ended;
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        T taken = next;
        next = null;
        return taken;
      }
    };
  }

  public static <T, R> Iterator<R> map(Iterator<T> all, Function<T, R> change) {
    return generate(() -> all.hasNext() ? change.apply(all.next()) : null);
  }

  public static <T> Iterator<T> takeWhile(Iterator<T> all, Predicate<T> wanted) {
    return map(all, next -> wanted.test(next) ? next : null);
  }

  public static <T, R> Iterator<R> flatMap(Iterator<T> all, Function<T, Iterator<R>> open) {
    return generate(
        new Supplier<R>() {
          private Iterator<R> current = Collections.emptyIterator();

          @Override
          public R get() {
            while (!current.hasNext() && all.hasNext()) {
              current = open.apply(all.next());
            }
            return current.hasNext() ? current.next() : null;
          }
        });
  }
}
