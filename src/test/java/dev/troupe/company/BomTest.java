package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

/** The BOM keeps step with the modules of the build. */
@Tag("structure")
class BomTest {

  private static final Path TOP = Path.of(System.getProperty("basedir", ".")).resolve("../..");
  private static final Set<String> NO_LIBRARIES =
      Set.of(
          "foundation/test-support",
          "packaging/bom",
          "packaging/distribution",
          "benchmarks",
          "src/test");

  @Test
  void namesEveryLibraryInTheVersionOfTheBuild() throws Exception {
    List<String> libraries = new ArrayList<>();
    for (String module : select("pom.xml", "/project/modules/module")) {
      if (!NO_LIBRARIES.contains(module)) {
        libraries.addAll(select(module + "/pom.xml", "/project/artifactId"));
      }
    }
    String ours = "//dependency[groupId='dev.troupe' and version='${project.version}']/artifactId";
    assertThat(select("packaging/bom/pom.xml", ours))
        .as("the libraries in packaging/bom/pom.xml")
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(libraries);
  }

  private static List<String> select(String pom, String path) throws Exception {
    Document document =
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(TOP.resolve(pom).toFile());
    List<String> texts = new ArrayList<>();
    XPathFactory.newInstance()
        .newXPath()
        .evaluateExpression(path, document, XPathNodes.class)
        .forEach(node -> texts.add(node.getTextContent()));
    return texts;
  }
}
