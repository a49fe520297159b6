<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of Folsom.java, with the versions that Folsom names. This POM is no module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.troupe</groupId>
  <artifactId>memcached-trial</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency>
      <groupId>com.spotify</groupId>
      <artifactId>folsom</artifactId>
      <version>1.21.0</version>
    </dependency>
  </dependencies>
</project>
