<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the earlier releases, and runs the tests of the module daemon that need them. See docs/internals/testing.md.

     The module has no Maven dependency on the module daemon, so that it runs after `mvn verify` without building and
     testing the other modules again:
       mvn verify -f compatibility
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rumor</groupId>
    <artifactId>rumor</artifactId>
    <version>0.6.0</version>
  </parent>

  <artifactId>rumor-compatibility</artifactId>
  <packaging>pom</packaging>
  <name>Rumor compatibility</name>
  <description>Tests this version together with the earlier releases.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <daemon>${project.basedir}/../daemon</daemon>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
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
    <dependency>
      <!-- Brings Jackson for JSON and YAML. -->
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>releases</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/build-releases</executable>
              <arguments>
                <argument>-Dmaven.repo.local=${settings.localRepository}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <basedir>${daemon}</basedir>
          <classesDirectory>${daemon}/target/rumor.jar</classesDirectory>
          <testClassesDirectory>${daemon}/target/test-classes</testClassesDirectory>
          <additionalClasspathElements>
            <element>${daemon}/core/target/test-classes</element>
            <element>${daemon}/node/target/test-classes</element>
          </additionalClasspathElements>
          <includes>
            <include>dev/rumor/releases/*IT.java</include>
          </includes>
          <excludes>
            <!-- Needs no earlier release, so the module daemon runs it. -->
            <exclude>**/RecordedNamesIT.java</exclude>
          </excludes>
          <!-- Fails if the module daemon was not built. -->
          <failIfNoTests>true</failIfNoTests>
          <environmentVariables>
            <XDG_STATE_HOME>/dev/null</XDG_STATE_HOME>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
