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
  <artifactId>rumor-client</artifactId>
  <name>Rumor client</name>
  <description>The Java client library. It uses blocking sockets instead of Netty.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <module.name>dev.rumor.client</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-proto</artifactId>
    </dependency>
    <dependency>
      <!-- Only an application that uses caches needs it. -->
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-jar</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Runs the tests on the oldest supported Java version. `.ci/run` sets this variable. -->
      <id>java17</id>
      <activation>
        <property>
          <name>env.JAVA17_HOME</name>
        </property>
      </activation>
      <properties>
        <jvm>${env.JAVA17_HOME}/bin/java</jvm>
        <!-- The other options of the parent are unknown to Java 17. -->
        <test.jvm>-Xmx1g</test.jvm>
      </properties>
    </profile>
  </profiles>
</project>
