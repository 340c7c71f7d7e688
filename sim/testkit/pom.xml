<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.wavetank</groupId>
    <artifactId>wavetank-sim</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>wavetank-testkit</artifactId>
  <name>wavetank test kit</name>
  <description>A Java API for property-based tests of a simulated JetStream cluster.</description>

  <dependencies>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-harness</artifactId>
    </dependency>
    <dependency>
      <!-- The assertions extend AssertJ. -->
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <!-- Only for the generators, whose users already depend on jqwik. -->
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>provided</scope>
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
      <!-- The mutant tests run jqwik in the class loader that contains the mutants. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>banned-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>The test kit must not depend on socket, terminal, command-line or YAML libraries. Features that need them belong in wavetank-testkit-scenario.</message>
                  <excludes>
                    <exclude>io.netty</exclude>
                    <exclude>org.jline</exclude>
                    <exclude>info.picocli</exclude>
                    <exclude>*:*yaml*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The types of direct dependencies that appear in the kit's API are documented with it. -->
          <includeDependencySources>true</includeDependencySources>
          <dependencySourceIncludes>
            <include>io.github.wavetank:*</include>
          </dependencySourceIncludes>
          <!-- All other types come from class files. Javadoc 17 fails on the source of an undocumented record with nested types. -->
          <additionalOptions>-sourcepath '${project.build.sourceDirectory}'</additionalOptions>
          <additionalDependencies>
            <dependency>
              <groupId>io.soabase.record-builder</groupId>
              <artifactId>record-builder-core</artifactId>
              <version>${record-builder.version}</version>
            </dependency>
          </additionalDependencies>
          <sourceFileIncludes>
            <include>wavetank/testkit/*.java</include>
            <include>wavetank/core/api/Advisory.java</include>
            <include>wavetank/core/api/AccountLimits*.java</include>
            <include>wavetank/core/api/common/ClientInfo.java</include>
            <include>wavetank/core/api/common/ClusterInfo.java</include>
            <include>wavetank/core/api/common/Headers.java</include>
            <include>wavetank/core/api/common/PeerInfo.java</include>
            <include>wavetank/core/api/common/Placement.java</include>
            <include>wavetank/core/api/consumer/*.java</include>
            <include>wavetank/core/api/stream/*.java</include>
            <include>wavetank/core/api/subject/SubjectTransform.java</include>
            <include>wavetank/sim/check/Invariant.java</include>
            <include>wavetank/sim/model/FaultOptions.java</include>
            <include>wavetank/sim/model/topology/*Profile.java</include>
          </sourceFileIncludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
