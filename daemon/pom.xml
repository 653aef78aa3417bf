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
  <artifactId>rumor-daemon</artifactId>
  <name>Rumor daemon</name>
  <description>The program `rumor`: the daemon with its HTTP API and dashboard, and all commands.</description>

  <properties>
    <module.name>dev.rumor</module.name>
    <test.forks>3</test.forks>
    <!-- These classes start the built program, so they run after the phase `package`. -->
    <test.program>**/DaemonIT.java, **/acceptance/*IT.java</test.program>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-node</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-client</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-client</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-cli</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-jobs</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-all</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
      <version>${jackson.version}</version>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>preact</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>htm</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>diff</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-node</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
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
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Contains the model of ServiceMonitor. Newer releases cannot be resolved from every repository. -->
      <groupId>io.fabric8</groupId>
      <artifactId>openshift-model-monitoring</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-state</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for ArchitectureTest. Its libraries could change the versions that the program gets. -->
      <groupId>dev.rumor</groupId>
      <artifactId>rumor-testcontainers</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>rumor</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>one-jackson</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>The program uses Jackson 3 (tools.jackson). Only test libraries may need Jackson 2.</message>
                  <excludes>
                    <exclude>com.fasterxml.jackson.core:jackson-core:*:*:compile</exclude>
                    <exclude>com.fasterxml.jackson.core:jackson-core:*:*:runtime</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive>
                <manifest>
                  <!-- Start-up caches need a class path in a fixed order, which `lib/*` does not have. -->
                  <addClasspath>true</addClasspath>
                  <classpathPrefix>lib/</classpathPrefix>
                </manifest>
              </archive>
            </configuration>
          </execution>
          <execution>
            <id>test-jar</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launcher and the image run target/rumor.jar with target/lib/*.jar. -->
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- For the packages. -->
            <id>licenses</id>
            <phase>package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>${project.groupId}</excludeGroupIds>
              <includes>**/*LICENSE*,**/*NOTICE*,META-INF/license*/**</includes>
              <excludes>**/*.class</excludes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Lists the libraries of the packages with their licences. -->
            <phase>package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <excludedScopes>test,provided</excludedScopes>
              <excludedGroups>${project.groupId}</excludedGroups>
              <excludedArtifacts>${netty.unused}</excludedArtifacts>
              <failOnMissing>true</failOnMissing>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launcher and the packages would otherwise also find the previous version of a library. -->
            <id>clean</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/lib"/>
                <delete dir="${project.build.directory}/licenses"/>
                <delete dir="${project.build.directory}/native"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The last step: the file `built` tells the launcher that the program is complete. Without the caches, Rumor
                 only starts slower, so an error does not stop the build. -->
            <id>built</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <!-- The libraries of SQLite, so that a start needs no temporary directory. Rumor does not run on Windows,
                     and Java 25 does not run on 32-bit x86. -->
                <unzip src="${project.build.directory}/lib/sqlite-jdbc-${sqlite.version}.jar"
                       dest="${project.build.directory}/native">
                  <patternset includes="org/sqlite/native/*/*/lib*" excludes="**/x86/* **/arm/* **/armv6/*"/>
                  <cutdirsmapper dirs="3"/>
                </unzip>
                <!-- Likewise for Netty. The name of each library contains its processor. -->
                <unzip dest="${project.build.directory}/native">
                  <fileset dir="${project.build.directory}/lib" includes="netty-transport-native-epoll-*.jar"/>
                  <patternset includes="META-INF/native/*.so"/>
                  <flattenmapper/>
                </unzip>
                <!-- The image has its own cache. -->
                <exec executable="sh" failonerror="false" failifexecutionfails="false" timeout="600000"
                      unless:set="image.only">
                  <arg file="../rumor"/>
                  <arg value="create-caches"/>
                </exec>
                <touch file="${project.build.directory}/built"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>${test.program}, **/*$*</excludes>
          <systemPropertyVariables>
            <!-- For logback-test.xml. -->
            <test.log.level>INFO</test.log.level>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes combine.self="override">${test.program}</includes>
          <forkCount>2</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- This module depends on all others, so their tests have ended. -->
            <id>total</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>../.mvn/count-tests</argument>
                <argument>${maven.build.timestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- With -Dprogram.skip, a build keeps the libraries and the start-up caches in `target`. -->
      <id>keep-program</id>
      <activation>
        <property>
          <name>program.skip</name>
        </property>
      </activation>
      <properties>
        <maven.antrun.skip>true</maven.antrun.skip>
        <mdep.skip>true</mdep.skip>
        <license.skipAddThirdParty>true</license.skipAddThirdParty>
      </properties>
    </profile>
  </profiles>
</project>
