<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rumor</groupId>
    <artifactId>rumor</artifactId>
    <version>0.8.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>rumor-simulator</artifactId>
  <name>Rumor simulator</name>
  <description>Runs thousands of nodes in virtual time with simulated networks, disks and faults.</description>

  <properties>
    <module.name>dev.rumor.simulation</module.name>
    <!-- A simulation uses one thread. -->
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-state</artifactId>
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
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>slow</id>
      <properties>
        <!-- The optimizing compiler saves time if all long simulations share its code. -->
        <test.forks>1</test.forks>
        <simulation.options>-Xms1g -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000</simulation.options>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>default</id>
                <configuration>
                  <argLine>${test.jvm} ${simulation.options} ${test.pages}</argLine>
                  <excludedGroups>planted</excludedGroups>
                </configuration>
              </execution>
              <execution>
                <!-- The planted bugs load their own copy of the classes and run briefly, so they keep the quick compiler. -->
                <id>planted</id>
                <goals>
                  <goal>integration-test</goal>
                </goals>
                <configuration>
                  <groups>planted</groups>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
