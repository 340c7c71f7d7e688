<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.wavetank</groupId>
    <artifactId>wavetank-sim</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>wavetank-testkit-scenario</artifactId>
  <name>wavetank test kit for scenarios</name>
  <description>Adds scenario files, imported clusters and the nats CLI to the test kit.</description>

  <dependencies>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-scenario</artifactId>
    </dependency>
    <dependency>
      <!-- Overrides the inherited test scope, which would hide the compile dependency of the kit. -->
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-engine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-protocol</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-scenario</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
