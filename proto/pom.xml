<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rumor</groupId>
    <artifactId>rumor</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>rumor-proto</artifactId>
  <name>Rumor protocols</name>
  <description>The protobuf schemas of the protocols between daemons and between client and daemon.</description>

  <properties>
    <!-- The client needs this module. -->
    <maven.compiler.release>17</maven.compiler.release>
    <module.name>dev.rumor.proto</module.name>
  </properties>

  <dependencies>
    <dependency>
      <!-- The current version, although an older one suffices. Maven can give this version to all libraries of an
           application, and their generated code fails with a runtime that is older than their own. -->
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>oldest-runtime</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${protobuf-oldest.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/oldest</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- This module contains only generated code, which causes warnings and has no nullness annotations. -->
              <compilerArgs combine.self="override">
                <!-- Replaces the class path. With protobuf 4, javac would link to superclasses that 3.25 does not have. -->
                <arg>-classpath</arg>
                <arg>${project.build.directory}/oldest/protobuf-java-${protobuf-oldest.version}.jar</arg>
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J-Xms256m</arg>
                <arg>-J-XX:MetaspaceSize=128m</arg>
              </compilerArgs>
              <showWarnings>false</showWarnings>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
