#!/usr/bin/env bash
# record-builder 47 with JSpecify 1.0.0, on JDK 17.
#
# Behavior: a record component declared as `@Nullable String` loses the annotation in the generated builder. JSpecify's
# @Nullable is a type-use annotation. In a @NullMarked package, nullness checkers therefore treat the builder's setter
# as rejecting null. A declaration annotation on another component is copied.
#
# Output seen:
#   public ConfigBuilder subject(String subject) {
#   public ConfigBuilder name(@Marker String name) {
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

for artifact in io.soabase.record-builder:record-builder-processor:47 io.soabase.record-builder:record-builder-core:47 \
  io.soabase.java-composer:java-composer:1.1 org.jspecify:jspecify:1.0.0; do
  mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact="$artifact" -DoutputDirectory=lib
done

cat >Config.java <<'JAVA'
package example;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

@interface Marker {}

@RecordBuilder
public record Config(@Nullable String subject, @Marker String name) {}
JAVA
javac -cp 'lib/*' -d out Config.java

setters=$(grep -E 'public ConfigBuilder (subject|name)\(' out/example/ConfigBuilder.java | sed 's/^ *//')
echo "$setters"
[ "$setters" = 'public ConfigBuilder subject(String subject) {
public ConfigBuilder name(@Marker String name) {' ] || {
  echo "the behavior has changed" >&2
  exit 1
}
