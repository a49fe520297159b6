package dev.troupe.company.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A program that was written against the last release still compiles and links. {@code
 * -Dapi.release=CHECKOUT} first makes that compiled checkout the last release.
 */
@Tag("slow")
@Tag("promises")
public class CompatibilityTest {

  @Test
  void thisBuildKeepsTheSignaturesOfTheLastRelease() throws Exception {
    String checkout = System.getProperty("api.release");
    if (checkout != null) {
      LastRelease.write(ApiReader.checkout(Path.of(checkout)));
    }
    assertThat(Breaks.between(all(LastRelease.read()), all(ApiReader.thisBuild())))
        .as("breaks of the last release's API; see docs/reference/api.md")
        .isEmpty();
  }

  @Test
  void theFilesOfAReleaseLoseNothing() throws Exception {
    List<ApiType> types = all(ApiReader.thisBuild());
    assertThat(Breaks.between(ApiType.parse(ApiType.text(types)), types)).isEmpty();
  }

  @Test
  void anEmptyReleaseFails() {
    assertThatIllegalStateException().isThrownBy(() -> Breaks.between(List.of(), List.of()));
  }

  @Test
  void eachKindOfBreakIsFound() throws Exception {
    assertThat(breaks(Before.class, After.class))
        .containsExactlyInAnyOrder(
            "T#removed: METHOD_REMOVED",
            "T#marked: METHOD_REMOVED",
            "T#inherited: METHOD_REMOVED",
            "T#names: METHOD_RETURN_TYPE_GENERICS_CHANGED",
            "T#open: METHOD_NOW_THROWS_CHECKED_EXCEPTION",
            "T#LIMIT: FIELD_REMOVED",
            "T$Gone: CLASS_REMOVED",
            "T$Grown#new: CONSTRUCTOR_REMOVED",
            "T$Implemented#added: METHOD_ADDED_TO_INTERFACE",
            "T$Closed: CLASS_NOW_SEALED");
  }

  /** Compares two classes as if they were two versions of one class T. */
  private static Set<String> breaks(Class<?> before, Class<?> after) throws Exception {
    return Breaks.between(renamed(before), renamed(after));
  }

  private static List<ApiType> renamed(Class<?> type) throws Exception {
    String name = type.getName();
    String text = ApiType.text(ApiReader.onTheClassPath().withNestedTypes(name));
    return ApiType.parse(text.replace(name, "T").replace(name.replace('.', '/'), "T"));
  }

  private static List<ApiType> all(Map<String, List<ApiType>> byArtifact) {
    return byArtifact.values().stream().flatMap(List::stream).toList();
  }

  interface Hidden {
    default void inherited() {}
  }

  /** The internal members and the hidden interface may go; all else must stay. */
  public abstract static class Before implements Hidden {
    public static final int LIMIT = 1;

    public void removed() {}

    public void marked() {}

    @InternalApi
    public void internal() {}

    public abstract List<String> names();

    public abstract void open();

    @InternalApi
    public interface Internal {}

    public interface Gone {}

    public interface Implemented {}

    public interface Closed {}

    public record Grown(int first) {}
  }

  /** Besides its breaks, it has additions that harm nobody. */
  public abstract static class After {
    @InternalApi
    public void marked() {}

    public void harmless() {}

    public abstract List<Integer> names();

    public abstract void open() throws IOException;

    public interface Implemented {
      void added();

      default void harmless() {}
    }

    public sealed interface Closed {}

    public record Only() implements Closed {}

    public record Grown(int first, int second) {}
  }
}
