<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies a module's sources for Javadoc. It hides the internal types and members, and lists
     in internal.txt the files of packages that have nothing else. Single files cannot be left out:
     the Javadoc of Java 17 then fails at a type that is nested in a record. -->
<project name="api-sources" default="copy">
  <selector id="for-users">
    <and>
      <containsregexp expression="^(@\S+ )*public " />
      <not>
        <containsregexp expression="^@InternalApi" />
      </not>
    </and>
  </selector>

  <!-- For the same reason these internal records are only hidden: a documented type has members of
       their nested types. Add one here when Javadoc fails with "unknown element". -->
  <selector id="record-with-nested-type">
    <filename regex="/(FolderMerge|RegisteredChain|Rewrite)\.java$" />
  </selector>

  <target name="copy">
    <delete dir="${to}" />
    <delete dir="${to}-public" />
    <mkdir dir="${to}" />
    <mkdir dir="${to}-public" />
    <copy todir="${to}" encoding="UTF-8">
      <fileset dir="${from}" erroronmissingdir="false" />
      <!-- Of two comments before a member, Javadoc takes the second. -->
      <filterchain>
        <replaceregex pattern="^( +)@InternalApi" replace="\1/** @hidden */ @InternalApi" />
      </filterchain>
    </copy>
    <replaceregexp match="^@" replace="/** @hidden */ @" flags="m" encoding="UTF-8">
      <fileset dir="${to}">
        <containsregexp expression="^@InternalApi" />
      </fileset>
    </replaceregexp>
    <!-- Only a package that has a folder in this second copy is documented. -->
    <copy todir="${to}-public" includeEmptyDirs="false">
      <fileset dir="${from}" erroronmissingdir="false">
        <or>
          <selector refid="for-users" />
          <selector refid="record-with-nested-type" />
        </or>
      </fileset>
    </copy>
    <pathconvert property="internal" pathsep="," dirsep="/">
      <fileset dir="${to}">
        <not>
          <present targetdir="${to}-public">
            <regexpmapper from="^(.*)/" to="\1" handledirsep="true" />
          </present>
        </not>
      </fileset>
      <map from="${to}${file.separator}" to="" />
    </pathconvert>
    <echo file="${to}/internal.txt" message="${internal}" />
  </target>
</project>
