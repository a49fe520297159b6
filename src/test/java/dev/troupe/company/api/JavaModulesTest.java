package dev.troupe.company.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.SourceVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What Java's module path demands of the libraries. The trial {@code modules} starts them on it.
 */
@Tag("structure")
class JavaModulesTest {

  @Test
  void eachLibraryHasAModuleNameOfItsOwn() throws IOException {
    List<String> names = new ArrayList<>();
    for (Library library : Library.allIn(Library.ROOT)) {
      assertThat(library.moduleName())
          .as("the property module.name of %s", library.artifact())
          .startsWith("dev.troupe.")
          .matches(SourceVersion::isName);
      names.add(library.moduleName());
    }
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
  }

  /** A simulation may share its system's packages, to read the private state that it judges. */
  @Test
  void noTwoLibrariesForProductionShareAPackage() throws IOException {
    Map<String, String> owners = new HashMap<>();
    for (Library library : Library.allIn(Library.ROOT)) {
      if (!library.artifact().endsWith("-sim")) {
        for (String name : library.packages()) {
          assertThat(owners.put(name, library.artifact()))
              .as("the library that shares %s with %s", name, library.artifact())
              .isNull();
        }
      }
    }
    assertThat(owners).containsEntry("dev.troupe.raft", "actors-raft-core");
  }
}
