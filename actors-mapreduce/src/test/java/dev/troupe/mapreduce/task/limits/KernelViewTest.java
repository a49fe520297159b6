package dev.troupe.mapreduce.task.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.mapreduce.task.limits.LimitSettings.CgroupUse;
import dev.troupe.mapreduce.task.limits.ProcessTable.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The files of cgroups and of /proc, most of them in a folder that stands in for the kernel. */
@EnabledOnOs(OS.LINUX)
@Tag("processes")
class KernelViewTest {
  private static final long PID = ProcessHandle.current().pid();

  @TempDir Path mount;

  private Optional<Cgroup> service(String group, String members) throws IOException {
    Path folder = Files.createDirectories(mount.resolve("troupe.service"));
    Files.writeString(folder.resolve("cgroup.controllers"), "cpu memory pids\n");
    Files.writeString(folder.resolve("cgroup.procs"), members);
    return Cgroup.of(
        "0::" + group + "\n", "35 24 0:30 / " + mount + " rw shared:9 - cgroup2 cgroup2 rw\n");
  }

  @Test
  void inVersion2TheNodeMovesToALeafAndHandsTheControllersDown() throws IOException {
    Cgroup tasks = Delegation.open(service("/troupe.service", PID + "\n"), 0, CgroupUse.ON, "a");
    Path own = mount.resolve("troupe.service");
    assertThat(own.resolve("troupe-node/cgroup.procs")).hasContent(Long.toString(PID));
    assertThat(own.resolve("cgroup.subtree_control")).hasContent("+memory +pids +cpu");
    Path folder = own.resolve("troupe-tasks-a");
    assertThat(tasks.folders()).containsExactly(folder);
    assertThat(folder.resolve("cgroup.subtree_control")).content().startsWith("+memory +pids");

    Files.writeString(folder.resolve("memory.swap.max"), "max\n");
    Files.writeString(folder.resolve("cpu.weight"), "100\n");
    tasks.limit(new Amounts(1 << 30, 500));
    tasks.weigh(5);
    assertThat(folder.resolve("memory.max")).hasContent("1073741824");
    assertThat(folder.resolve("memory.swap.max")).hasContent("0");
    assertThat(folder.resolve("pids.max")).hasContent("500");
    assertThat(folder.resolve("cpu.weight")).hasContent("33");

    Optional<Cgroup> leaf = service("/troupe.service/troupe-node", "");
    assertThat(Delegation.open(leaf, 0, CgroupUse.ON, "a")).as("the second time").isEqualTo(tasks);
  }

  @Test
  void readsTheCountersOfVersion2() throws IOException {
    Cgroup group = service("/troupe.service", "").orElseThrow();
    Path folder = group.memory();
    Files.writeString(folder.resolve("memory.stat"), "anon 40\nfile 900\nshmem 2\nanon_thp 30\n");
    Files.writeString(folder.resolve("pids.current"), "17\n");
    Files.writeString(folder.resolve("memory.max"), "max\n");
    Files.writeString(folder.resolve("memory.events"), "high 0\nmax 7\noom 0\noom_kill 1\n");
    Files.writeString(folder.resolve("pids.events"), "max 3\n");
    assertThat(group.use()).isEqualTo(new Amounts(42, 17));
    assertThat(group.memoryLimit()).isEmpty();
    assertThat(group.diesAsOne()).isFalse();
    Files.writeString(folder.resolve("memory.oom.group"), "1\n");
    assertThat(group.diesAsOne()).isTrue();
    assertThat(group.hasKilled()).isTrue();
    assertThat(group.wasFull()).isFalse();
    assertThat(group.hasRefusedProcess()).isTrue();
  }

  @Test
  void onlyAGroupOfItsOwnIsGivenToANode() throws IOException {
    Optional<Cgroup> own = service("/troupe.service", PID + "\n1\n");
    Path folder = own.orElseThrow().memory();
    if (Machine.owner(folder) == 0) {
      Files.setAttribute(folder, "unix:uid", 65534);
    }
    long uid = Machine.owner(folder);
    assertThatThrownBy(() -> Delegation.open(own, uid, CgroupUse.AUTO, "a"))
        .hasMessageContaining("no cgroup of its own");
    service("/troupe.service", PID + "\n");
    assertThatThrownBy(() -> Delegation.open(own, uid + 1, CgroupUse.AUTO, "a"))
        .hasMessageContaining("no cgroup of its own");
    assertThat(folder.resolve("troupe-node")).doesNotExist();
    assertThat(Delegation.open(own, uid, CgroupUse.AUTO, "a").memory()).isDirectory();
  }

  @Test
  void findsVersion1InAContainerWhoseMountsBeginAtItsGroup() throws IOException {
    StringBuilder groups = new StringBuilder("0::/\n");
    StringBuilder mounts = new StringBuilder();
    for (String name : new String[] {"cpuset", "cpu,cpuacct", "memory", "pids"}) {
      groups.append("3:" + name + ":/docker/abc\n");
      Path folder = Files.createDirectory(mount.resolve(name));
      mounts.append("9 8 0:3 /docker/abc " + folder + " ro - cgroup cgroup rw," + name + "\n");
    }
    assertThat(Cgroup.of(groups.toString(), mounts.toString()).orElseThrow().folders())
        .containsExactly(
            mount.resolve("memory"), mount.resolve("pids"), mount.resolve("cpu,cpuacct"));
    assertThat(Cgroup.of("", "")).isEmpty();
  }

  @Test
  void noNameOfAProcessChangesItsNumbers() {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      StringBuilder name = new StringBuilder();
      random.ints(random.nextInt(16), 0, 6).forEach(at -> name.append(") (\n1Z".charAt(at)));
      String stat = "7 (" + name + ") R 6 5 4 0 -1 0 0 0 0 0 0 0 0 0 20 0 3 0 99 8192 2 0 0\n";
      assertThat(Entry.ofStat(7, stat)).contains(new Entry(7, 6, 4, 3, 8192, 'R', 99));
    }
    assertThat(Entry.ofStat(7, "")).isEmpty();
  }

  @Test
  void psFindsAProgramAsOnMacOs() throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/ps")), "ps is not installed");
    Process program = new ProcessBuilder("sleep", "100").start();
    try {
      ProcessTable table = new ProcessTable(false);
      var found = table.scan(Map.of(PID, "a")).get("a");
      assertThat(found).extracting(Entry::pid).contains(PID, program.pid());
      assertThat(table.use(found, true).memory()).isGreaterThan(10 << 20);
    } finally {
      program.destroyForcibly();
    }
  }
}
