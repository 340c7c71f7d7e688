<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.github.wavetank</groupId>
    <artifactId>wavetank-sim</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>wavetank-cli</artifactId>
  <name>wavetank cli</name>
  <description>The wavetank command and its binary distribution.</description>

  <properties>
    <dist.name>wavetank-${project.version}</dist.name>
    <dist.format>tar.gz</dist.format>
    <dist.baseDirectory>true</dist.baseDirectory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-serve</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal-jni</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.github.wavetank</groupId>
      <artifactId>wavetank-natscli</artifactId>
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
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <!-- cron-utils logs through SLF4J, which prints a warning if it finds no provider. -->
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- Generates Version.java. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>templating-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>filter-sources</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/dist/assembly.xml</descriptor>
              </descriptors>
              <formats>
                <format>${dist.format}</format>
              </formats>
              <finalName>${dist.name}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- SimArchitectureTest also checks the test kit. The quick profile replaces this one, so ./wavetank does not build the kit. -->
      <id>architecture</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.github.wavetank</groupId>
          <artifactId>wavetank-testkit-scenario</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- ./wavetank runs the distribution unpacked. -->
      <id>quick</id>
      <properties>
        <dist.name>dist</dist.name>
        <dist.format>dir</dist.format>
        <dist.baseDirectory>false</dist.baseDirectory>
      </properties>
    </profile>
  </profiles>
</project>
