<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.wavetank</groupId>
    <artifactId>wavetank</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>wavetank-sim</artifactId>
  <packaging>pom</packaging>
  <name>wavetank sim</name>
  <description>Parent of the modules that run the core protocol in a simulation.</description>

  <modules>
    <module>protocol</module>
    <module>engine</module>
    <module>harness</module>
    <module>testkit</module>
    <module>natscli</module>
    <module>scenario</module>
    <module>testkit-scenario</module>
    <module>serve</module>
    <module>cli</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Tests name files relative to the repository root, as users do. -->
          <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
          <!-- Golden data that the modules share. -->
          <additionalClasspathElements>
            <additionalClasspathElement>${maven.multiModuleProjectDirectory}/sim/testdata</additionalClasspathElement>
          </additionalClasspathElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
