<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the packages from the output of the module daemon. deploy/release.md explains how to publish them.

     Without the profile `release`, the module has no Maven dependencies, so that its tests can run it on its own:
       mvn -f deploy/pom.xml package
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rumor</groupId>
    <artifactId>rumor</artifactId>
    <version>0.8.0</version>
  </parent>

  <artifactId>rumor-packages</artifactId>
  <packaging>pom</packaging>
  <name>Rumor packages</name>
  <description>The archives, the Debian package and the container image of Rumor.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Without java.desktop, which jdeps also lists: only unused parts of Micrometer need it.
         jdeps does not list jdk.naming.dns and jdk.net, because Java loads them by name. -->
    <runtime.modules>java.logging,java.management,java.naming,java.sql,java.xml,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported</runtime.modules>
    <portable>${project.build.directory}/portable</portable>
    <program>${project.build.directory}/program</program>
    <runtime>${project.build.directory}/runtime</runtime>
    <image.files>${project.build.directory}/image</image.files>
    <repository>${project.build.directory}/repository</repository>
    <release>${project.build.directory}/release</release>
    <!-- The name of the container image. Tests use another one. -->
    <image>rumor</image>
    <!-- The processor, as Debian and Docker, the archive, SQLite and Netty name it. The profiles replace these. -->
    <arch>amd64</arch>
    <arch.archive>x64</arch.archive>
    <arch.sqlite>x86_64</arch.sqlite>
    <arch.netty>x86_64</arch.netty>
    <runtime.depends>libc6, zlib1g</runtime.depends>
  </properties>

  <build>
    <plugins>
      <plugin>
        <!-- Without a toolchain, exec-maven-plugin would find the tools of another JDK in PATH. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <configuration>
          <useJdk>Never</useJdk>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>portable</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <appendAssemblyId>false</appendAssemblyId>
              <descriptors>
                <descriptor>assembly/portable.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>linux</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>assembly/linux.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
        <configuration>
          <finalName>rumor-${project.version}</finalName>
          <outputDirectory>${release}</outputDirectory>
          <attach>false</attach>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- This jar contains the texts of the common licences. -->
            <id>license-texts</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifact>org.codehaus.mojo:license-maven-plugin:${license-plugin.version}</artifact>
              <includes>META-INF/licenses/**</includes>
              <outputDirectory>${project.build.directory}/texts</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <id>debian</id>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <skipPOMs>false</skipPOMs>
              <attach>false</attach>
              <verbose>false</verbose>
              <controlDir>${project.basedir}/debian/control</controlDir>
              <deb>${release}/rumor_${project.version}_${arch}.deb</deb>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${release}/rumor-${project.version}-linux-${arch.archive}.tar.gz</src>
                  <excludes>**/*.service,**/*.env,*/LICENSE</excludes>
                  <mapper>
                    <type>perm</type>
                    <strip>1</strip>
                    <prefix>/usr/lib/rumor</prefix>
                  </mapper>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/rumor</linkName>
                  <linkTarget>/usr/lib/rumor/rumor</linkTarget>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/rumor.service</src>
                  <dst>/usr/lib/systemd/system/rumor.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/rumor-apply.service</src>
                  <dst>/usr/lib/systemd/system/rumor-apply.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/rumor-files@.service</src>
                  <dst>/usr/lib/systemd/system/rumor-files@.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/rumor-watch@.service</src>
                  <dst>/usr/lib/systemd/system/rumor-watch@.service</dst>
                </data>
                <data>
                  <type>template</type>
                  <paths>
                    <path>/etc/rumor</path>
                  </paths>
                </data>
                <!-- No file is a conffile, because a question of dpkg would stop an upgrade without a terminal. -->
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/rumor.env</src>
                  <dst>/usr/share/rumor/rumor.env</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/systemd/watch-example.env</src>
                  <dst>/usr/share/rumor/watch-example.env</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/needrestart.conf</src>
                  <dst>/usr/share/rumor/needrestart.conf</dst>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/etc/needrestart/conf.d/rumor.conf</linkName>
                  <linkTarget>/usr/share/rumor/needrestart.conf</linkTarget>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/debian/copyright</src>
                  <dst>/usr/share/doc/rumor/copyright</dst>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime</id>
            <phase>process-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>jlink</executable>
              <arguments>
                <argument>--output</argument>
                <argument>${runtime}</argument>
                <argument>--add-modules</argument>
                <argument>${runtime.modules}</argument>
                <argument>--compress=zip-6</argument>
                <argument>--no-man-pages</argument>
                <argument>--no-header-files</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- The launcher that jpackage creates is a native program, so the image needs no shell. -->
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>jpackage</executable>
              <arguments>
                <argument>--type</argument>
                <argument>app-image</argument>
                <argument>--name</argument>
                <argument>rumor</argument>
                <argument>--dest</argument>
                <argument>${image.files}</argument>
                <argument>--runtime-image</argument>
                <argument>${runtime}</argument>
                <argument>--input</argument>
                <argument>${program}</argument>
                <argument>--main-jar</argument>
                <argument>rumor.jar</argument>
                <argument>--main-class</argument>
                <argument>dev.rumor.Main</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>image-files</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>image/prepare</argument>
                <argument>${image.files}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Unlike Ant, this plugin also shows the messages of the script in a quiet build. -->
            <id>docker</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>image/build</argument>
                <argument>${image}</argument>
                <argument>${project.version}</argument>
                <argument>${image.files}</argument>
                <argument>${arch}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>clean</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${runtime}"/>
                <delete dir="${portable}"/>
                <delete dir="${program}"/>
                <delete dir="${image.files}"/>
                <delete dir="${release}"/>
                <delete dir="${project.build.directory}/checksums"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>program</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${portable}">
                  <fileset dir="../daemon/target" includes="rumor.jar lib/*.jar native/** licenses/THIRD-PARTY.txt"
                           excludes="lib/sqlite-jdbc-*.jar">
                    <filename regex="${netty.unused}" negate="true"/>
                  </fileset>
                </copy>
                <!-- The only jar that changes: the directory `native` has its native code for each platform. Entries
                     for directories would have the time of the build. -->
                <zip destfile="${portable}/lib/sqlite-jdbc-${sqlite.version}.jar" filesonly="true">
                  <zipfileset src="../daemon/target/lib/sqlite-jdbc-${sqlite.version}.jar" excludes="org/sqlite/native/**"/>
                </zip>
                <copy todir="${portable}/licenses" includeemptydirs="false">
                  <fileset dir="../daemon/target/licenses">
                    <filename regex="${netty.unused}" negate="true"/>
                  </fileset>
                  <regexpmapper from="^([^/]+)-jar/(META-INF/(maven/[^/]+/[^/]+/)?)?(.+)$$" to="\1/\4"/>
                </copy>
                <!-- Netty includes its notices only in the jars for QUIC. -->
                <copy todir="${portable}/licenses/netty">
                  <fileset dir="../daemon/target/licenses/netty-codec-native-quic-linux-x86_64-jar/META-INF"/>
                </copy>
                <!-- The texts for libraries whose jars contain no licence file. -->
                <copy file="../LICENSE" tofile="${portable}/licenses/Apache-2.0.txt"/>
                <copy file="${project.build.directory}/texts/META-INF/licenses/epl_only_v2/license.txt"
                      tofile="${portable}/licenses/EPL-2.0.txt"/>
                <copy todir="${portable}/licenses">
                  <fileset dir="licenses"/>
                </copy>
                <copy todir="${program}">
                  <fileset dir="${portable}" excludes="lib/*-osx-*.jar lib/*-linux-*.jar native/**"/>
                  <fileset dir="${portable}"
                           includes="lib/*-linux-${arch.netty}.jar native/Linux/${arch.sqlite}/* native/*_${arch.netty}.so"/>
                </copy>
                <!-- A start-up cache records the time of each jar, and the packages contain this time. -->
                <touch datetime="${project.build.outputTimestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
                  <fileset dir="${program}"/>
                </touch>
                <copy file="../rumor" todir="${program}"/>
                <chmod file="${program}/rumor" perm="755"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>caches</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target unless="arm64.root">
                <exec executable="sh" failonerror="true">
                  <env key="JAVA_HOME" path="${runtime}"/>
                  <arg file="${program}/rumor"/>
                  <arg value="create-caches"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>release</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- The root pom fills this directory if the profile `release` is active. The portal of Maven Central
                     accepts the archive. -->
                <mkdir dir="${repository}"/>
                <zip destfile="${release}/rumor-${project.version}-maven-central.zip"
                     basedir="${repository}"
                     includes="**/${project.version}/*"
                     whenempty="skip"/>
                <checksum algorithm="SHA-256" todir="${project.build.directory}/checksums" pattern="{0}  {1}">
                  <fileset dir="${release}"/>
                </checksum>
                <concat destfile="${release}/SHA256SUMS" fixlastline="true">
                  <sort>
                    <fileset dir="${project.build.directory}/checksums"/>
                  </sort>
                </concat>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Maven builds modules in parallel, and this one needs the output of all others. -->
      <id>release</id>
      <dependencies>
        <dependency>
          <groupId>dev.rumor</groupId>
          <artifactId>rumor-daemon</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
        </dependency>
        <dependency>
          <groupId>dev.rumor</groupId>
          <artifactId>rumor-bom</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The Dockerfile needs only the files in target/image. -->
      <id>image-only</id>
      <activation>
        <property>
          <name>image.only</name>
        </property>
      </activation>
      <properties>
        <assembly.skipAssembly>true</assembly.skipAssembly>
        <jdeb.skip>true</jdeb.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>docker</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>caches</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>release</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>on-arm64</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <arch>arm64</arch>
        <arch.archive>arm64</arch.archive>
        <arch.sqlite>aarch64</arch.sqlite>
        <arch.netty>aarch_64</arch.netty>
      </properties>
    </profile>
    <profile>
      <!-- Builds for arm64 on another processor, from the files that `fetch-arm64` has put into arm64.root. It runs no
           program of arm64, so the packages have no start-up caches. -->
      <id>for-arm64</id>
      <activation>
        <property>
          <name>arm64.root</name>
        </property>
      </activation>
      <properties>
        <arch>arm64</arch>
        <arch.archive>arm64</arch.archive>
        <arch.sqlite>aarch64</arch.sqlite>
        <arch.netty>aarch_64</arch.netty>
        <image>rumor-arm64</image>
        <runtime.depends>libc6 (>= 2.38), libstdc++6, zlib1g</runtime.depends>
      </properties>
      <build>
        <directory>${project.basedir}/target/arm64</directory>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>runtime</id>
                <configuration>
                  <arguments combine.children="append">
                    <argument>--module-path=${arm64.root}/jmods</argument>
                    <argument>--exclude-files=**.debuginfo</argument>
                  </arguments>
                </configuration>
              </execution>
              <execution>
                <id>image-files</id>
                <configuration>
                  <arguments combine.children="append">
                    <argument>${arm64.root}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
