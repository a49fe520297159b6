<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies a module's sources for Javadoc. It hides the internal types and members, and lists
     in internal.txt the files of packages that have nothing else. Single files cannot be left out:
     the Javadoc of Java 17 then fails at a type that is nested in a record. -->
<project name="api-sources" default="copy">
  <dirname property="here" file="${ant.file.api-sources}" />

  <selector id="unmarked">
    <and>
      <containsregexp expression="^(@\S+ )*public " />
      <not>
        <containsregexp expression="^@InternalApi" />
      </not>
    </and>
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
    <!-- This second copy has the API. Only a package that has a folder in it is documented. -->
    <copy todir="${to}-public" includeEmptyDirs="false">
      <fileset dir="${from}" includesfile="${here}/api-packages.txt" erroronmissingdir="false">
        <selector refid="unmarked" />
      </fileset>
    </copy>
    <replaceregexp match="^(@|public )" replace="/** @hidden */ \1" flags="m" encoding="UTF-8">
      <fileset dir="${to}" excludes="**/package-info.java">
        <present targetdir="${to}-public" present="srconly" />
      </fileset>
    </replaceregexp>
    <!-- For the same reason the packages of these internal records are only hidden: a documented type
         has members of their nested types. Add one here when Javadoc fails with "unknown element". -->
    <copy todir="${to}-public">
      <fileset dir="${from}" erroronmissingdir="false">
        <filename regex="/(FolderMerge|RegisteredChain|Rewrite)\.java$" />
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
