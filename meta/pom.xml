<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.objectio</groupId><artifactId>objectio</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>meta</artifactId>
  <properties>
    <objectio.testClasses>6</objectio.testClasses>
    <!-- Raft runs on the real clock here, and beside the other modules' tests the serial collector stops it for up to two seconds. -->
    <objectio.unitJvm>-XX:TieredStopAtLevel=1 -XX:+UseZGC</objectio.unitJvm>
  </properties>
  <dependencies>
    <dependency><groupId>io.objectio</groupId><artifactId>common</artifactId></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>common</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.objectio</groupId><artifactId>protocol</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build><plugins><plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
    <executions><execution><goals><goal>test-jar</goal></goals></execution></executions></plugin></plugins></build>
</project>
