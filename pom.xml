<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.objectio</groupId>
  <artifactId>objectio</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>objectio</name>
  <description>S3 object store on your own disks: Reed-Solomon 4+2, Raft metadata, self-healing.</description>

  <modules>
    <module>common</module>
    <module>ec-codec</module>
    <module>protocol</module>
    <module>osd</module>
    <module>meta</module>
    <module>gateway</module>
    <module>repair-manager</module>
    <module>cli</module>
    <module>standalone</module>
    <module>integration-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <!-- JVM flags every process of ours needs; bin/ repeats them. -->
    <objectio.jvm>--enable-native-access=ALL-UNNAMED --add-modules jdk.incubator.vector --sun-misc-unsafe-memory-access=allow</objectio.jvm>
    <!-- Unit tests are over before the optimizing compiler has paid for itself. What measures or computes long says -Dobjectio.unitJvm= -->
    <objectio.unitJvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</objectio.unitJvm>
    <!-- Test classes at one time, in one JVM. More than one where tests wait more than they compute; those that last longest have @Order and go first. -->
    <objectio.testClasses>1</objectio.testClasses>
    <objectio.parallel>
      junit.jupiter.execution.parallel.enabled = true
      junit.jupiter.execution.parallel.mode.default = same_thread
      junit.jupiter.execution.parallel.mode.classes.default = concurrent
      junit.jupiter.execution.parallel.config.strategy = fixed
      junit.jupiter.execution.parallel.config.fixed.parallelism = ${objectio.testClasses}
      junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${objectio.testClasses}
      junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
    </objectio.parallel>
    <!-- Error Prone: all errors, and the warnings that are named below. All 250 take twice the time of a whole compilation; bin/long-tests asks for them with -Dobjectio.errorProne= -->
    <objectio.errorProne>-XepDisableAllWarnings</objectio.errorProne>
    <objectio.warnings>-Xep:UnusedNestedClass:WARN -Xep:MissingOverride:WARN -Xep:FallThrough:WARN -Xep:ReferenceEquality:WARN -Xep:OperatorPrecedence:WARN -Xep:NarrowingCompoundAssignment:WARN -Xep:IntLongMath:WARN -Xep:WaitNotInLoop:WARN -Xep:DoubleCheckedLocking:WARN -Xep:NonAtomicVolatileUpdate:WARN -Xep:SynchronizeOnNonFinalField:WARN -Xep:ThreadLocalUsage:WARN -Xep:InconsistentCapitalization:WARN -Xep:ClassCanBeStatic:WARN -Xep:DefaultCharset:WARN -Xep:StringSplitter:WARN -Xep:EmptyCatch:WARN -Xep:CatchAndPrintStackTrace:WARN -Xep:Finally:WARN -Xep:StreamResourceLeak:WARN -Xep:ByteBufferBackingArray:WARN -Xep:ArrayRecordComponent:WARN -Xep:EqualsUnsafeCast:WARN -Xep:UnnecessaryParentheses:WARN -Xep:NonOverridingEquals:WARN -Xep:HidingField:WARN -Xep:JavaLangClash:WARN -Xep:MutablePublicArray:WARN -Xep:ImmutableEnumChecker:WARN -Xep:NotJavadoc:WARN -Xep:NonApiType:WARN -Xep:CollectionUndefinedEquality:WARN</objectio.warnings>
    <objectio.deadCode>-Xep:RemoveUnusedImports:WARN -Xep:UnusedVariable:WARN -Xep:UnusedMethod:WARN -Xep:FutureReturnValueIgnored:WARN</objectio.deadCode>
    <!-- bin/long-tests runs what is tagged so -->
    <objectio.excludedTests>long</objectio.excludedTests>
    <netty.version>4.2.22.Final</netty.version>
    <jackson.version>3.3.1</jackson.version>
    <ratis.version>3.3.1</ratis.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <jspecify.version>1.0.1</jspecify.version>
    <prometheus.version>1.10.0</prometheus.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <jmh.version>1.37</jmh.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.objectio</groupId><artifactId>common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>common</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>ec-codec</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>protocol</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>osd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>osd</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>meta</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>meta</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>gateway</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>repair-manager</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.objectio</groupId><artifactId>standalone</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <!-- No 3.3.1 of it resolves; the interfaces that it implements are the same in both. -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.3.0</version>
        <exclusions><exclusion><groupId>org.apache.ratis</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId><version>9.2.1</version>
        <!-- only its expressions are used: no validation annotations -->
        <exclusions><exclusion><groupId>org.glassfish</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>jakarta.el</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.github.oshi</groupId><artifactId>oshi-core</artifactId><version>7.9.2</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency>
        <groupId>com.github.l42111996</groupId><artifactId>kcp-fec</artifactId><version>1.6</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>2.61.10</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.minio</groupId><artifactId>minio</artifactId><version>9.0.4</version></dependency>
      <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId><version>5.5.1</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions><execution><id>tools</id><goals><goal>enforce</goal></goals><configuration><rules>
          <requireMavenVersion><version>[3.10,)</version><message>Maven 3.10 or newer is needed.</message></requireMavenVersion>
          <requireJavaVersion><version>[25,)</version><message>A JDK 25 or newer is needed: set JAVA_HOME to its folder.</message></requireJavaVersion>
        </rules></configuration></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <!-- In Maven's own JVM, which stays warm from module to module. .mvn/jvm.config opens the compiler to Error Prone. -->
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-incubating,-restricted,-processing,-path,-classfile</arg>
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <execution><id>default-compile</id><configuration><compilerArgs combine.children="append">
            <arg>-Xplugin:ErrorProne ${objectio.errorProne} ${objectio.deadCode} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.objectio -XepOpt:NullAway:JSpecifyMode=false ${objectio.warnings} -Xep:StringConcatToTextBlock:OFF -Xep:StatementSwitchToExpressionSwitch:OFF</arg>
          </compilerArgs></configuration></execution>
          <execution><id>default-testCompile</id><configuration><compilerArgs combine.children="append">
            <arg>-Xplugin:ErrorProne -XepDisableAllWarnings ${objectio.deadCode} -Xep:NullAway:OFF</arg>
          </compilerArgs></configuration></execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
        <configuration>
          <!-- Three test classes at a time may each have eight disks in memory: 1 GiB ran out. -->
          <argLine>${objectio.jvm} ${objectio.unitJvm} -Xmx2g -XX:+EnableDynamicAgentLoading</argLine>
          <properties>
            <configurationParameters>${objectio.parallel}</configurationParameters>
          </properties>
          <trimStackTrace>false</trimStackTrace>
          <excludedGroups>${objectio.excludedTests}</excludedGroups>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
        <configuration>
          <!-- Only what runs very often is worth the optimizing compiler here: digests and ciphers of the clients. -->
          <argLine>${objectio.jvm} -Xmx1g "-Djava.io.tmpdir=${java.io.tmpdir}" -XX:+UseSerialGC -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</argLine>
          <properties>
            <configurationParameters>${objectio.parallel}</configurationParameters>
          </properties>
          <trimStackTrace>false</trimStackTrace>
          <excludedGroups>${objectio.excludedTests}</excludedGroups>
        </configuration>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
        <configuration>
          <java>
            <eclipse><file>${maven.multiModuleProjectDirectory}/build/eclipse-format.xml</file></eclipse>
            <importOrder><order>\#,</order></importOrder>
            <trimTrailingWhitespace/><endWithNewline/>
          </java>
        </configuration>
        <executions><execution><phase>validate</phase><goals><goal>check</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
