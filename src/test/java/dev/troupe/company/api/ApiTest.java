package dev.troupe.company.api;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.troupe.company.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API is what the manual shows, with the types that those signatures need. */
@Tag("structure")
@Tag("promises")
class ApiTest {
  private static final String PACKAGES = "packaging/api-packages.txt";
  private static final Pattern FOR_USERS =
      Pattern.compile("README.md|examples/.*\\.(java|md)|docs/(?!internals/).*\\.md");
  private static final Pattern FULL_NAME = Pattern.compile("dev\\.troupe\\.[a-z0-9.]+[A-Z]\\w*");
  private static final Map<String, String> artifactOfType = new HashMap<>();

  private static ApiPage page;
  private static List<Library> libraries;
  private static Api api;

  @BeforeAll
  static void read(@TempDir Path folder) throws IOException {
    page = ApiPage.read();
    libraries = Library.allIn(Library.ROOT);
    for (Library library : libraries) {
      library.files().forEach(name -> artifactOfType.put(name, library.artifact()));
    }
    JavaClasses compiled =
        Signatures.of(
            libraries.stream()
                .map(library -> library.folder().resolve("target/classes/dev/troupe"))
                .toList(),
            folder.resolve("signatures.jar"));
    api =
        new Api(
            compiled.stream()
                .filter(type -> artifactOfType.containsKey(type.getName().replaceAll("\\$.*", "")))
                .collect(toSet()),
            Files.readAllLines(Library.ROOT.resolve(PACKAGES)).stream()
                .map(line -> line.replace("/*.java", "").replace('/', '.'))
                .collect(toSet()));
    assertThat(page.rows()).containsOnlyKeys(libraries.stream().map(Library::artifact).toList());
  }

  @AfterAll
  static void freeTheClasses() {
    api = new Api(Set.of(), Set.of());
  }

  @Test
  void aTypeIsApiOnlyIfTheManualShowsItOrAShownSignatureNeedsIt() {
    List<JavaClass> shown = new ArrayList<>();
    for (String artifact : page.rows().keySet()) {
      page.typesOf(artifact).forEach(name -> shown.add(named(artifact, name)));
    }
    assertThat(api.needless(shown))
        .as("make these package-private, mark them @InternalApi, or show them in " + ApiPage.FILE)
        .isEmpty();
    assertThat(api.types().stream().map(JavaClass::getPackageName).collect(toSet()))
        .as("the packages with API, which " + PACKAGES + " lists")
        .containsExactlyInAnyOrderElementsOf(api.packages());
  }

  @Test
  void noSignatureOfTheApiHasAnInternalType() {
    assertThat(api.leaks()).as("mark the member @InternalApi, or make the type API").isEmpty();
  }

  @Test
  void theManualAndTheExamplesNameNoInternalType() throws IOException {
    Set<String> names = new HashSet<>();
    for (Path file : ProjectFiles.all()) {
      if (FOR_USERS.matcher(Library.ROOT.relativize(file).toString()).matches()) {
        FULL_NAME.matcher(Files.readString(file)).results().forEach(it -> names.add(it.group()));
      }
    }
    assertThat(api.classes().stream().filter(type -> names.contains(type.getName())))
        .isNotEmpty()
        .allMatch(api::contains);
  }

  @Test
  void thePageStartsWithAFewDozenOfItsTypes() {
    assertThat(page.firstTypes()).as("the types under \"Start here\"").hasSizeBetween(1, 60);
    for (String name : page.firstTypes()) {
      assertThat(page.rows().keySet())
          .as("the modules whose row names " + name)
          .filteredOn(artifact -> page.typesOf(artifact).contains(name))
          .hasSize(1);
    }
  }

  @Test
  void eachOverviewHasItsModulesTasksAndRow() throws IOException {
    for (Library library : libraries) {
      // The Javadoc plugin looks here by default.
      Path file = library.folder().resolve("src/main/javadoc/overview.html");
      String artifact = library.artifact();
      String expected = page.overview(artifact, name -> named(artifact, name).getName());
      if (Boolean.getBoolean("api.rewrite")) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, expected);
      }
      assertThat(file)
          .as("run this test with -Dapi.rewrite=true to rewrite the overviews")
          .hasContent(expected);
    }
  }

  @Test
  void theRulesFindANeedlessTypeAndALeak() {
    JavaClasses classes =
        new ClassFileImporter().importClasses(Sample.class, Sample.Part.class, Sample.Secret.class);
    Api sample = new Api(classes.stream().collect(toSet()), Set.of(Sample.class.getPackageName()));

    assertThat(sample.needless(List.of())).containsExactly(Sample.class.getName());
    assertThat(sample.needless(List.of(classes.get(Sample.Part.class)))).isEmpty();
    assertThat(sample.leaks()).singleElement().asString().contains("Part.leaks()", "Secret");
  }

  /** Fails unless the name on the page means exactly one type of the API. */
  private static JavaClass named(String artifact, String name) {
    List<JavaClass> matching =
        api.classes().stream()
            .filter(type -> artifact.equals(artifactOfType.get(type.getName())))
            .filter(type -> type.getSimpleName().equals(name) && api.contains(type))
            .toList();
    assertThat(matching).as("types of the API named %s in %s", name, artifact).hasSize(1);
    return matching.get(0);
  }
}
