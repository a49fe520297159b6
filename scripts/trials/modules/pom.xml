<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>modules</artifactId>
  <version>1.0-SNAPSHOT</version>
  <description>The jars of the trial's parts</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.troupe</groupId>
        <artifactId>troupe-bom</artifactId>
        <version>0.6.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>1.6.6</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>raft</id>
      <dependencies>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>actors-raft-core</artifactId>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>own-journal</id>
      <dependencies>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>actors-raft-core</artifactId>
          <exclusions>
            <exclusion>
              <groupId>org.rocksdb</groupId>
              <artifactId>rocksdbjni</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>systems</id>
      <dependencies>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>actors-mapreduce-cluster</artifactId>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>actors-frangipani-cluster</artifactId>
        </dependency>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>actors-2pc</artifactId>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>store</id>
      <dependencies>
        <dependency>
          <groupId>dev.troupe</groupId>
          <artifactId>actors-raft</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
