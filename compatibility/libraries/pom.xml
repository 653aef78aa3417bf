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

  <artifactId>rumor-oldest-libraries</artifactId>
  <name>Rumor with the oldest libraries</name>
  <description>Programs that use the client and the node, and the oldest libraries with which LibrariesIT runs them.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <module.name>dev.rumor.calls</module.name>
    <protobuf.version>${protobuf-oldest.version}</protobuf.version>
    <netty.version>${netty-oldest.version}</netty.version>
    <jackson.version>${jackson-oldest.version}</jackson.version>
    <micrometer.version>${micrometer-oldest.version}</micrometer.version>
    <slf4j.version>${slf4j-oldest.version}</slf4j.version>
    <caffeine.version>${caffeine-oldest.version}</caffeine.version>
    <sqlite.version>${sqlite-oldest.version}</sqlite.version>
    <bouncycastle.version>${bouncycastle-oldest.version}</bouncycastle.version>
    <snakeyaml-engine.version>${snakeyaml-engine-oldest.version}</snakeyaml-engine.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-node</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
              <goal>copy</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath</outputFile>
              <outputDirectory>${project.build.directory}/others</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${protobuf-4-oldest.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${protobuf-refused.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${protobuf-4-refused.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.networknt</groupId>
                  <artifactId>json-schema-validator</artifactId>
                  <version>${schema-refused.version}</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
