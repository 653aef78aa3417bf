<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent: an application that imports this pom must not get the versions of other libraries. -->
  <groupId>dev.rumor</groupId>
  <artifactId>rumor-bom</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Rumor BOM</name>
  <description>The versions of all Rumor libraries, for the dependency management of an application.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Rumor maintainers</name>
    </developer>
  </developers>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-state</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-proto</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-testcontainers</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- The profiles of the root pom, which this pom does not inherit. -->
  <profiles>
    <profile>
      <id>sign</id>
      <activation>
        <property>
          <name>gpg.keyname</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>signatures</id>
                <phase>package</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>release</id>
      <!-- Maven builds modules in parallel, and the root must first empty the directory of the artifacts. -->
      <dependencies>
        <dependency>
          <groupId>dev.rumor</groupId>
          <artifactId>rumor</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <version>3.2.0</version>
            <executions>
              <execution>
                <id>repository</id>
                <phase>package</phase>
                <goals>
                  <goal>deploy</goal>
                </goals>
                <configuration>
                  <altDeploymentRepository>local::file:${maven.multiModuleProjectDirectory}/deploy/target/repository</altDeploymentRepository>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
