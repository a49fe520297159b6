<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies the two jars with large native libraries: whole to target/native/all, and with the library
     for Linux on ${arch} alone to target/native/one. RocksDB's own jar for Linux has five processors. -->
<project default="jars">
  <property name="rocksdbjni.amd64" value="librocksdbjni-linux64.so" />
  <property name="rocksdbjni.arm64" value="librocksdbjni-linux-aarch64.so" />
  <property name="rocksdbjni.ppc64el" value="librocksdbjni-linux-ppc64le.so" />
  <property name="rocksdbjni.riscv64" value="librocksdbjni-linux-riscv64.so" />
  <property name="rocksdbjni.s390x" value="librocksdbjni-linux-s390x.so" />
  <property name="zstd-jni.amd64" value="linux/amd64/*" />
  <property name="zstd-jni.arm64" value="linux/aarch64/*" />
  <property name="zstd-jni.ppc64el" value="linux/ppc64le/*" />
  <property name="zstd-jni.riscv64" value="linux/riscv64/*" />
  <property name="zstd-jni.s390x" value="linux/s390x/*" />
  <property name="out" location="${project.build.directory}/native" />

  <macrodef name="split">
    <attribute name="name" />
    <attribute name="jar" />
    <attribute name="arch" default="${arch}" />
    <sequential>
      <zipfileset id="@{name}.own" src="@{jar}" includes="${@{name}.@{arch}}" />
      <fail message="@{name} has no library for -Darch=@{arch}; try amd64, arm64, ppc64el, riscv64 or s390x">
        <condition>
          <resourcecount refid="@{name}.own" count="0" />
        </condition>
      </fail>
      <basename property="@{name}.file" file="@{jar}" />
      <copy file="@{jar}" todir="${out}/all" />
      <zip destfile="${out}/one/${@{name}.file}" filesonly="true">
        <zipfileset src="@{jar}" excludes="**/*.so,**/*.dll,**/*.dylib,**/*.jnilib" />
        <zipfileset refid="@{name}.own" />
      </zip>
    </sequential>
  </macrodef>

  <target name="jars">
    <delete dir="${out}" />
    <split name="rocksdbjni" jar="${org.rocksdb:rocksdbjni:jar}" />
    <split name="zstd-jni" jar="${com.github.luben:zstd-jni:jar}" />
  </target>
</project>
