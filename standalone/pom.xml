<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.objectio</groupId><artifactId>objectio</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>standalone</artifactId>
  <dependencies>
    <dependency><groupId>io.objectio</groupId><artifactId>osd</artifactId></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>meta</artifactId></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>gateway</artifactId></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>repair-manager</artifactId></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>cli</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions><execution><id>lib</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals><configuration>
          <outputDirectory>${project.build.directory}/lib</outputDirectory><includeScope>runtime</includeScope>
        </configuration></execution></executions>
      </plugin>
      <!-- The launchers take target/lib as the class path, and its mark .complete as "there is a build". -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <executions>
          <!-- Else a library of an earlier build stays beside its new version, and either may be loaded. -->
          <execution><id>lib-empty</id><phase>prepare-package</phase><goals><goal>run</goal></goals><configuration><target>
            <delete dir="${project.build.directory}/lib"/>
          </target></configuration></execution>
          <execution><id>lib-own</id><phase>package</phase><goals><goal>run</goal></goals><configuration><target>
            <copy file="${project.build.directory}/${project.build.finalName}.jar" todir="${project.build.directory}/lib"/>
            <touch file="${project.build.directory}/lib/.complete"/>
          </target></configuration></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
