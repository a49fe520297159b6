<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>

  <!-- Each mode is said, so that the builder's umask does not count. -->
  <files>
    <file>
      <source>${project.basedir}/../troupe</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${project.build.directory}/troupe.jar</source>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${project.basedir}/conf/node.conf</source>
      <outputDirectory>conf</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${project.basedir}/../cluster-app/src/main/resources/troupe-template.conf</source>
      <outputDirectory>conf</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>${project.basedir}/../LICENSE</source>
      <fileMode>0644</fileMode>
    </file>
  </files>

  <fileSets>
    <!-- The pages and the annotated settings keep their paths, so that links between them work. -->
    <fileSet>
      <directory>${project.basedir}/..</directory>
      <outputDirectory>manual</outputDirectory>
      <includes>
        <include>README.md</include>
        <include>docs/*.md</include>
        <include>actors-*/*.md</include>
        <include>actors-*/src/main/resources/*.conf</include>
        <include>benchmarks/README.md</include>
        <include>examples/*/README.md</include>
        <include>src/test/README.md</include>
        <include>cluster-app/*.md</include>
        <include>cluster-app/src/main/resources/*.conf</include>
        <!-- What the pages link to; PageLinksTest names a file that is missing here. -->
        <include>actors-*/src/test/java/dev/troupe/*/example/WithoutClusterTest.java</include>
        <include>actors-*/src/test/resources/mutants.txt</include>
        <include>actors-2pc/src/test/java/dev/troupe/tx/example/Seats.java</include>
        <include>actors-cluster-testkit/src/test/java/dev/troupe/cluster/testkit/Counting.java</include>
        <include>actors-frangipani-cluster/src/test/java/dev/troupe/frangipani/cluster/FrangipaniNodeTest.java</include>
        <include>actors-frangipani/src/main/java/dev/troupe/frangipani/Finding.java</include>
        <include>actors-frangipani/src/main/java/dev/troupe/frangipani/Layout.java</include>
        <include>actors-frangipani/src/test/java/dev/troupe/frangipani/TestVolume.java</include>
        <include>actors-gfs/src/main/java/dev/troupe/gfs/ChunkServer.java</include>
        <include>actors-gfs/src/main/java/dev/troupe/gfs/GfsMessage.java</include>
        <include>actors-gfs/src/main/java/dev/troupe/gfs/Master.java</include>
        <include>actors-mapreduce/src/main/java/dev/troupe/mapreduce/Coordinator.java</include>
        <include>actors-mapreduce/src/main/java/dev/troupe/mapreduce/JobRegistry.java</include>
        <include>actors-mapreduce/src/main/java/dev/troupe/mapreduce/MapReduceMessage.java</include>
        <include>actors-mapreduce/src/main/java/dev/troupe/mapreduce/MapReduceRules.java</include>
        <include>actors-mapreduce/src/main/java/dev/troupe/mapreduce/TaskAttempt.java</include>
        <include>actors-mapreduce/src/main/java/dev/troupe/mapreduce/Worker.java</include>
        <include>actors-raft-sim/src/test/java/dev/troupe/raft/example/StockMachine.java</include>
        <include>actors-raft-sim/src/test/resources/scripts/README.md</include>
        <include>actors-raft/src/main/java/dev/troupe/raft/script/package-info.java</include>
        <include>actors-raft/src/test/java/dev/troupe/raft/example/Order*.java</include>
        <include>actors-testkit/src/test/java/dev/troupe/testkit/example/CounterWorld.java</include>
        <include>actors-testkit/src/test/java/dev/troupe/testkit/real/RealClusterTest.java</include>
        <include>actors-zookeeper/src/test/java/dev/troupe/zookeeper/recipe/RecipesTest.java</include>
        <include>actors-zookeeper/src/test/resources/forms.txt</include>
        <include>distribution/Dockerfile</include>
        <include>examples/*/pom.xml</include>
        <include>examples/*/src/**</include>
        <include>pom.xml</include>
        <include>scripts/zookeeper-standin/zookeeper-classes.txt</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>

  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <outputFileNameMapping>${artifact.artifactId}-${artifact.baseVersion}${dashClassifier?}.${artifact.extension}</outputFileNameMapping>
      <useProjectArtifact>false</useProjectArtifact>
      <fileMode>0644</fileMode>
    </dependencySet>
  </dependencySets>
</assembly>
