<?xml version="1.0" encoding="UTF-8"?>
<!-- The program without a Java runtime, with the native libraries of all platforms. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>portable</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>rumor-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${portable}</directory>
      <outputDirectory>/</outputDirectory>
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>../rumor</source>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>../LICENSE</source>
    </file>
    <file>
      <source>systemd/rumor.service</source>
    </file>
    <file>
      <source>systemd/rumor-apply.service</source>
    </file>
    <file>
      <source>systemd/rumor-files@.service</source>
    </file>
    <file>
      <source>systemd/rumor-watch@.service</source>
    </file>
    <file>
      <source>systemd/watch-example.env</source>
    </file>
  </files>
</assembly>
