<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.rumor</groupId>
  <artifactId>rumor</artifactId>
  <version>0.8.0</version>
  <packaging>pom</packaging>
  <name>Rumor</name>
  <description>A gossip daemon that delivers records to every host of a cluster.</description>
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

  <modules>
    <module>proto</module>
    <module>daemon/core</module>
    <module>daemon/state</module>
    <module>daemon/simulator</module>
    <module>client</module>
    <module>client/cli</module>
    <module>client/jobs</module>
    <module>client/spring</module>
    <module>client/testcontainers</module>
    <module>daemon/node</module>
    <module>daemon</module>
  </modules>

  <!-- All versions are defined here. Use only versions that resolve with an empty local repository. -->
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <netty.version>4.2.22.Final</netty.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Generated code needs a runtime that is as new as its generator, and gRPC uses protobuf 3.25. -->
    <protoc.version>3.25.9</protoc.version>
    <micrometer.version>1.18.1</micrometer.version>
    <!-- The version that Micrometer uses. -->
    <prometheus.version>1.10.0</prometheus.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <caffeine.version>3.3.1</caffeine.version>
    <re2j.version>1.9</re2j.version>
    <!-- The versions from 10.26.5 can have CVE-2026-22028, and no WebJar has a fixed one (10.26.10, 10.27.3, or 10.28.2
         and newer). -->
    <preact.version>10.26.4</preact.version>
    <htm.version>3.1.1</htm.version>
    <jsdiff.version>8.0.4</jsdiff.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jnats.version>2.27.0</jnats.version>
    <jmh.version>1.37</jmh.version>
    <picocli.version>4.7.7</picocli.version>
    <commons-io.version>2.22.0</commons-io.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <!-- 4.2.2 keeps the leading whitespace in `verbatim`, which changes the files of existing templates. Rumor uses neither
         the loaders nor the reflection that its security fixes concern. -->
    <pebble.version>4.2.1</pebble.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <jazzer.version>0.30.0</jazzer.version>
    <schema.version>3.0.9</schema.version>
    <!-- The version that json-schema-validator uses. jackson-core has no managed version, because it would also
         apply to the applications in compatibility, whose frameworks choose their own. -->
    <jackson.version>3.1.8</jackson.version>
    <openapi-generator.version>7.27.0</openapi-generator.version>
    <commonmark.version>0.33.0</commonmark.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <fabric8.version>7.7.0</fabric8.version>
    <grpc.version>1.86.0</grpc.version>
    <spring-boot.version>4.2.1</spring-boot.version>
    <spring-boot-3.version>3.5.16</spring-boot-3.version>
    <!-- The versions of Spring Boot 3. client/spring is compiled against them, and applications bring their own. -->
    <spring-6.version>6.2.19</spring-6.version>
    <servlet.version>6.0.0</servlet.version>
    <h2.version>2.3.232</h2.version>
    <spring-cloud-consul.version>5.1.1</spring-cloud-consul.version>
    <junixsocket.version>2.10.1</junixsocket.version>
    <micronaut.version>4.10.8</micronaut.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <palantir.version>2.103.0</palantir.version>
    <jspecify.version>1.0.1</jspecify.version>
    <errorprone.version>2.53.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <license-plugin.version>2.7.1</license-plugin.version>
    <!-- It uses internal classes of Surefire. After an update of either, check that a failed test shows its log. -->
    <tree-reporter.version>2.2.1</tree-reporter.version>

    <!-- The oldest versions that applications can use. docs/reference/java.md lists them, and LibrariesIT runs them. -->
    <protobuf-oldest.version>3.25.0</protobuf-oldest.version>
    <protobuf-4-oldest.version>4.27.4</protobuf-4-oldest.version>
    <netty-oldest.version>4.1.70.Final</netty-oldest.version>
    <jackson-oldest.version>3.0.0</jackson-oldest.version>
    <micrometer-oldest.version>1.5.0</micrometer-oldest.version>
    <slf4j-oldest.version>1.7.1</slf4j-oldest.version>
    <caffeine-oldest.version>3.2.0</caffeine-oldest.version>
    <sqlite-oldest.version>3.34.0</sqlite-oldest.version>
    <bouncycastle-oldest.version>1.71</bouncycastle-oldest.version>
    <snakeyaml-engine-oldest.version>2.5</snakeyaml-engine-oldest.version>
    <!-- Versions that lack classes which Rumor needs. LibrariesIT expects a clear error for them. -->
    <protobuf-refused.version>3.24.4</protobuf-refused.version>
    <protobuf-4-refused.version>4.27.3</protobuf-4-refused.version>
    <schema-refused.version>1.5.9</schema-refused.version>

    <!-- A regular expression for the modules of netty-all that the packages omit. -->
    <netty.unused>netty-.*(quic|haproxy|http3|marshalling|memcache|mqtt|protobuf|redis|smtp|socks|stomp|xml|proxy|ocsp|resolver-dns|rxtx|sctp|udt|io_uring).*</netty.unused>

    <!-- protobuf-java uses Unsafe, and the JVM prints a warning about it by default. -->
    <test.jvm>-Xmx1g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow ${test.fuzzer}</test.jvm>
    <!-- Jazzer's agent is needed only for fuzzing. The other two options prevent warnings of the JVM about it. -->
    <test.fuzzer>-Djazzer.hooks=false -XX:+EnableDynamicAgentLoading -Xshare:off</test.fuzzer>
    <!-- A test JVM runs for a minute or less. The optimizing compiler would use more CPU time than it saves. The
         sizes avoid full garbage collections while it loads classes. -->
    <test.options>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m</test.options>
    <test.pages/>
    <!-- The output of each class goes to target/*-reports/CLASS-output.txt, and that of a failed test also to the
         console. With -Dtest.quiet=false, all output goes to the console at once. -->
    <test.quiet>true</test.quiet>
    <test.timeout>10 m</test.timeout>
    <!-- The number of JVMs that run the test classes of a module. Modules that leave a core idle use several. -->
    <test.forks>1</test.forks>
    <!-- A slow class has the tag of its suite. Jazzer adds its own tag to the fuzz tests, which are quick. -->
    <test.tags>none() | jazzer</test.tags>
    <!-- Builds that run slow tests at the same time in one checkout need different names. -->
    <test.run>slow</test.run>
    <!-- The longest classes should start first, so that no JVM runs alone at the end. -->
    <test.order>alphabetical</test.order>
    <!-- -DskipTests skips all tests, -DskipITs those of the built program. Failsafe itself ignores the first option. -->
    <skipTests>false</skipTests>
    <!-- Modules that other projects do not use set this to true. They are not published to Maven Central. -->
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-proto</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <!-- The rules for deterministic modules, and the report of CPU times. -->
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-state</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-state</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-client</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-cli</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-jobs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-spring-boot</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-testcontainers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <!-- The classes that tests of several modules use. -->
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-node</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-daemon</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.rumor</groupId>
        <artifactId>rumor-daemon</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-all</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
        <exclusions>
          <!-- 2 MB for the protobuf format. The daemon serves only text. -->
          <exclusion>
            <groupId>io.prometheus</groupId>
            <artifactId>prometheus-metrics-exposition-formats</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.ben-manes.caffeine</groupId>
        <artifactId>caffeine</artifactId>
        <version>${caffeine.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>preact</artifactId>
        <version>${preact.version}</version>
      </dependency>
      <dependency>
        <groupId>org.mvnpm</groupId>
        <artifactId>htm</artifactId>
        <version>${htm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>diff</artifactId>
        <version>${jsdiff.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jgroups</groupId>
        <artifactId>jgroups</artifactId>
        <version>${jgroups.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nats</groupId>
        <artifactId>jnats</artifactId>
        <version>${jnats.version}</version>
        <exclusions>
          <!-- Contains the same classes as the Bouncy Castle of the node. -->
          <exclusion>
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcprov-lts8on</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer-junit</artifactId>
        <version>${jazzer.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>${java-diff-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pebbletemplates</groupId>
        <artifactId>pebble</artifactId>
        <version>${pebble.version}</version>
        <exclusions>
          <!-- Only the escaping for HTML needs this library. -->
          <exclusion>
            <groupId>org.unbescape</groupId>
            <artifactId>unbescape</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${schema.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-toml</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client-api</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>openshift-model-monitoring</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <!-- Only annotations. The program and the libraries run without them. -->
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <!-- 3.5.1 keeps the old time of a jar with the same content. Each later build then writes the jar again, also
               while the tests of a concurrent build in `.ci/slow-tests` use it. -->
          <version>3.4.2</version>
          <configuration>
            <!-- With -Dmaven.test.skip, Maven still resolves the test jars, so they must exist. -->
            <skip>false</skip>
            <archive>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <fork>true</fork>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- -processing: picocli reads its annotations at run time, without an annotation processor. -->
              <arg>-Xlint:all,-processing</arg>
              <arg>-Werror</arg>
              <!-- The compiler runs for a few seconds. The optimizing compiler would use most of its CPU time. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xms256m</arg>
              <arg>-J-XX:MetaspaceSize=128m</arg>
            </compilerArgs>
            <proc>none</proc>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <dependencies>
            <dependency>
              <groupId>me.fabriciorby</groupId>
              <artifactId>maven-surefire-junit5-tree-reporter</artifactId>
              <version>${tree-reporter.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
            <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5StatelessTestsetInfoTreeReporter">
              <hideResultsOnSuccess>true</hideResultsOnSuccess>
              <printStacktraceOnError>true</printStacktraceOnError>
              <printStacktraceOnFailure>true</printStacktraceOnFailure>
              <printStdoutOnError>${test.quiet}</printStdoutOnError>
              <printStdoutOnFailure>${test.quiet}</printStdoutOnFailure>
              <printStderrOnError>${test.quiet}</printStderrOnError>
              <printStderrOnFailure>${test.quiet}</printStderrOnFailure>
            </statelessTestsetInfoReporter>
            <argLine>${test.jvm} ${test.options} ${test.pages} -Dtest.fork=${surefire.forkNumber}</argLine>
            <forkCount>${test.forks}</forkCount>
            <groups>${test.tags}</groups>
            <runOrder>${test.order}</runOrder>
            <!-- Both kinds share their JVMs, because each JVM needs ten seconds to load and compile the classes. -->
            <includes>
              <include>**/*IT.java</include>
              <include>**/*Test.java</include>
            </includes>
            <systemPropertyVariables>
              <!-- ArchUnit uses SLF4J, which warns in the modules that have no logger. -->
              <slf4j.internal.verbosity>ERROR</slf4j.internal.verbosity>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- A test fails if its node would store data in the home directory. -->
              <XDG_STATE_HOME>/dev/null</XDG_STATE_HOME>
            </environmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <!-- Ends a test that hangs. The configuration parameter interrupts a single method. -->
            <forkedProcessTimeoutInSeconds>1200</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.default = ${test.timeout}
                junit.jupiter.extensions.autodetection.enabled = true
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.6.1</version>
          <dependencies>
            <dependency>
              <groupId>me.fabriciorby</groupId>
              <artifactId>maven-surefire-junit5-tree-reporter</artifactId>
              <version>${tree-reporter.version}</version>
            </dependency>
          </dependencies>
          <configuration>
            <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
            <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5StatelessTestsetInfoTreeReporter">
              <hideResultsOnSuccess>true</hideResultsOnSuccess>
              <printStacktraceOnError>true</printStacktraceOnError>
              <printStacktraceOnFailure>true</printStacktraceOnFailure>
              <printStdoutOnError>${test.quiet}</printStdoutOnError>
              <printStdoutOnFailure>${test.quiet}</printStdoutOnFailure>
              <printStderrOnError>${test.quiet}</printStderrOnError>
              <printStderrOnFailure>${test.quiet}</printStderrOnFailure>
            </statelessTestsetInfoReporter>
            <argLine>${test.jvm} ${test.options} ${test.pages} -Dtest.fork=${surefire.forkNumber}</argLine>
            <forkCount>${test.forks}</forkCount>
            <groups>${test.tags}</groups>
            <runOrder>${test.order}</runOrder>
            <trimStackTrace>false</trimStackTrace>
            <forkedProcessTimeoutInSeconds>3600</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.default = ${test.timeout}
                junit.jupiter.extensions.autodetection.enabled = true
              </configurationParameters>
            </properties>
            <skipTests>${skipTests}</skipTests>
            <environmentVariables>
              <XDG_STATE_HOME>/dev/null</XDG_STATE_HOME>
              <!-- Without a UTF-8 locale, Java cannot pass other characters than ASCII to the programs that it starts. -->
              <LC_ALL>C.UTF-8</LC_ALL>
            </environmentVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>${license-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.vafer</groupId>
          <artifactId>jdeb</artifactId>
          <version>1.15</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-gpg-plugin</artifactId>
          <version>3.2.8</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.3</version>
          <configuration>
            <protocVersion>${protoc.version}</protocVersion>
          </configuration>
          <executions>
            <execution>
              <!-- The plugin keeps its output until a .proto file or this id changes. -->
              <id>protoc-${protoc.version}</id>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <!-- Not marked as thread-safe. Its modules share only a cache file, which the root writes before the others
             start. So .mvn/jvm.config turns off the warning that a parallel build prints for each module. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <requirePluginVersions>
                  <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                </requirePluginVersions>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Limits the size of methods, but not of files and packages. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <dependencies>
          <dependency>
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>${checkstyle.version}</version>
          </dependency>
        </dependencies>
        <configuration>
          <includeTestSourceDirectory>true</includeTestSourceDirectory>
          <!-- Excludes the code that protoc and JMH generate. -->
          <sourceDirectories>
            <sourceDirectory>${project.basedir}/src/main/java</sourceDirectory>
          </sourceDirectories>
          <testSourceDirectories>
            <testSourceDirectory>${project.basedir}/src/test/java</testSourceDirectory>
          </testSourceDirectories>
          <violationSeverity>warning</violationSeverity>
          <checkstyleRules>
            <module name="Checker">
              <module name="LineLength">
                <property name="max" value="120"/>
                <property name="fileExtensions" value="java"/>
              </module>
              <module name="TreeWalker">
                <module name="MethodLength">
                  <property name="max" value="70"/>
                </module>
                <module name="UnusedImports"/>
                <module name="AvoidStarImport"/>
              </module>
            </module>
          </checkstyleRules>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- `mvn -Prelease -Dgpg.keyname=KEY package` signs the artifacts. Maven Central requires this. The profile must be
           above `release`, so that the signatures exist before they are deployed. -->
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
      <!-- `mvn -Prelease package` builds everything that a release contains. See deploy/release.md. -->
      <id>release</id>
      <modules>
        <module>bom</module>
        <module>deploy</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <!-- Removes the artifacts of earlier builds, which the archive for Maven Central would contain. -->
                <id>repository</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>deploy/target/repository</directory>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <quiet>true</quiet>
              <skip>${maven.deploy.skip}</skip>
              <!-- A link to a class that is not public becomes plain text. -->
              <doclint>none</doclint>
              <!-- The tool runs for a few seconds. The optimizing compiler would use most of its CPU time. -->
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <additionalOptions>--no-fonts</additionalOptions>
            </configuration>
          </plugin>
          <plugin>
            <!-- Writes the artifacts and their checksums to a local directory. The module deploy archives it. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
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
    <profile>
      <!-- Tests with large heaps spend less time on page faults and address translation. Only Linux has this option. -->
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <test.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</test.pages>
      </properties>
    </profile>
    <profile>
      <!-- A class that is named with -Dtest runs even if it is slow. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.tags>any() | none()</test.tags>
      </properties>
    </profile>
    <profile>
      <!-- `mvn verify -Pslow` runs the tests that `mvn verify` omits, and no others. See docs/internals/testing.md. -->
      <id>slow</id>
      <modules>
        <module>compatibility/spring</module>
        <module>compatibility/spring-cache</module>
        <module>compatibility/micronaut</module>
        <module>compatibility/libraries</module>
        <module>daemon/system-tests</module>
      </modules>
      <properties>
        <test.tags>any() &amp; !jazzer</test.tags>
        <test.order>reversealphabetical</test.order>
        <!-- One thread gets a small share of the CPU beside the daemons of other tests. -->
        <test.timeout>30 m</test.timeout>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <!-- One plugin runs all slow classes, so that those that compute overlap with those that wait. -->
              <includes>
                <include>**/*IT.java</include>
                <include>**/*Test.java</include>
              </includes>
              <!-- `.ci/slow-tests` sets maven.test.skip to skip only the compiler. -->
              <skip>false</skip>
              <!-- Slow tests print their figures and their progress. `.ci/slow-tests` shows them only after a failure. -->
              <redirectTestOutputToFile>false</redirectTestOutputToFile>
              <statelessTestsetInfoReporter combine.self="override"/>
              <reportsDirectory>${project.build.directory}/slow-reports</reportsDirectory>
              <summaryFile>${project.build.directory}/slow-reports/summary-${test.run}.xml</summaryFile>
              <tempDir>failsafe-${test.run}</tempDir>
              <!-- This limit applies to all classes of a JVM together, and they can need more than an hour. -->
              <forkedProcessTimeoutInSeconds>10800</forkedProcessTimeoutInSeconds>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- With JAZZER_FUZZ=1 in the environment, fuzz tests search for new inputs, guided by code coverage. -->
      <id>fuzz</id>
      <activation>
        <property>
          <name>env.JAZZER_FUZZ</name>
        </property>
      </activation>
      <properties>
        <test.fuzzer>-Djazzer.instrument=dev.rumor.**,com.google.protobuf.** -XX:+EnableDynamicAgentLoading -Xshare:off</test.fuzzer>
        <test.options/>
        <!-- The fuzzer prints its progress. -->
        <test.quiet>false</test.quiet>
      </properties>
    </profile>
    <profile>
      <!-- NullAway checks the classes and packages that are @NullMarked. `.ci/run lint` uses this profile. -->
      <id>nullness</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableAllChecks -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${errorprone.version}</version>
                    </path>
                    <path>
                      <groupId>com.uber.nullaway</groupId>
                      <artifactId>nullaway</artifactId>
                      <version>${nullaway.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The formatter runs in Maven's own JVM and needs JDK 21 or newer. `mvn spotless:apply` formats the code. -->
      <id>format</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                </includes>
                <palantirJavaFormat>
                  <version>${palantir.version}</version>
                </palantirJavaFormat>
                <removeUnusedImports/>
              </java>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
