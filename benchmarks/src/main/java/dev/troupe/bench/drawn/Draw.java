package dev.troupe.bench.drawn;

import dev.troupe.bench.drawn.Pipelines.Shape;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The works of a seed, numbered from 1. Each forty have the same kinds in a drawn order, so that
 * the means of two seeds can be compared.
 *
 * @param scale multiplies the rows of all but the small tables
 */
public record Draw(long seed, double scale) {

  /** The works that have a mean of their own. */
  public enum Group {
    /** 24 pipelines and two conversions. */
    LARGE,
    /** Nine pipelines over up to 100,000 rows. */
    SMALL,
    /** Streaming, a chain, and three commands on a table. */
    OTHER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final int ROUND = 40;
  private static final int LARGE_PIPELINES = 24;
  private static final int FIRST_SMALL = 26;
  private static final int FIRST_OTHER = 35;

  /** The shapes that the large pipelines have once more than the others, or oftener. */
  private static final List<Shape> USUAL =
      List.of(
          Shape.AGGREGATE, Shape.AGGREGATE, Shape.AGGREGATE, Shape.JOIN, Shape.JOIN, Shape.SELECT);

  /** To which mean a work counts. */
  public Group group(int number) {
    int kind = kind(number);
    return kind < FIRST_SMALL ? Group.LARGE : kind < FIRST_OTHER ? Group.SMALL : Group.OTHER;
  }

  private int kind(int number) {
    Dice dice = new Dice(seed, "round" + (number - 1) / ROUND);
    return dice.shuffled(IntStream.range(0, ROUND).boxed().toList()).get((number - 1) % ROUND);
  }

  /** Draws a work. */
  public Work work(int number) throws IOException {
    Dice dice = new Dice(seed, "work" + number);
    Catalog catalog = new Catalog(seed, scale);
    Commands commands = new Commands(dice, catalog);
    int kind = kind(number);
    int table = dice.between(0, Catalog.FORMATS.size() - 1);
    Shape[] shapes = Shape.values();
    if (kind < LARGE_PIPELINES) {
      Shape shape = kind < USUAL.size() ? USUAL.get(kind) : shapes[kind % shapes.length];
      return new Pipelines(dice, catalog, catalog.large(table)).draw(shape);
    } else if (kind < FIRST_SMALL) {
      return commands.convert(catalog.large(kind == LARGE_PIPELINES ? 1 : dice.oneOf(0, 2)));
    } else if (kind < FIRST_OTHER) {
      return new Pipelines(dice, catalog, catalog.small(table)).draw(shapes[kind - FIRST_SMALL]);
    }
    return switch (kind - FIRST_OTHER) {
      case 0 -> commands.streaming();
      case 1 -> commands.chain();
      case 2 -> commands.delete();
      case 3 -> commands.upsert();
      default -> commands.compact();
    };
  }
}
