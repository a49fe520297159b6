package dev.troupe.app.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.BackupFolder.Service;
import dev.troupe.app.backup.Clients;
import dev.troupe.app.backup.Selection;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.status.KnownCluster;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceSpecsTest {

  @Test
  void everyDeclaredSettingExists() {
    Config defaults = ConfigFactory.defaultReference();
    assertThat(
            ServiceSpecs.all()
                .flatMap(
                    it ->
                        Stream.of(it.pinSetting(), it.processorsSetting(), it.portOffsetSetting())))
        .filteredOn(key -> !key.isEmpty())
        .isNotEmpty()
        .allMatch(defaults::hasPath);
  }

  @Test
  void portsHaveSettingsAndNumbersOfTheirOwn() {
    Config ports = ConfigFactory.defaultReference().getConfig("troupe.node.ports");
    assertThat(DeclaredPort.all())
        .extracting(DeclaredPort::name)
        .containsExactlyInAnyOrderElementsOf(ports.root().keySet());
    assertThat(DeclaredPort.all())
        .extracting(DeclaredPort::number)
        .doesNotHaveDuplicates()
        .doesNotContain(7417, 17412) // monitoring and administration
        .allMatch(number -> number.toString().matches("1?741."));
  }

  @Test
  void everyBackupHasTheConstructorThatIsCalled() {
    assertThat(Service.ALL)
        .isNotEmpty()
        .allSatisfy(
            service ->
                assertThat(ServiceSpecs.type(service.spec().by()).getDeclaredConstructors())
                    .<List<Class<?>>>extracting(it -> List.of(it.getParameterTypes()))
                    .containsAnyElementsOf(
                        List.of(
                            List.of(Path.class, Selection.class, Clients.class),
                            List.of(KnownCluster.class, Screen.class))));
  }

  @Test
  void aServiceStartsAfterThoseThatItNeeds() {
    Set<String> started = new HashSet<>();
    for (ServiceSpec service : ServiceSpecs.all().toList()) {
      assertThat(service.needs()).as(service.role()).allMatch(started::contains);
      assertThat(started.add(service.role())).isTrue();
    }
    assertThat(ServiceSpecs.all().filter(ServiceSpec::hostsMasters)).hasSize(1);
  }
}
