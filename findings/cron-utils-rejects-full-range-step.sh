#!/usr/bin/env bash
# cron-utils 9.2.1, with its UNIX cron definition.
#
# Behavior: a step that covers the whole range of a field is rejected for minutes (*/60) and hours (*/24), but accepted
# for months (*/12). The library compares the step with the field's largest value, not with its number of values, so
# the result depends on whether the field starts at 0 or at 1. These are common crontab spellings of hourly and daily.
#
# Output seen:
#   */60 * * * * -> Failed to parse cron expression. Period 60 not in range [0, 59]
#   0 */24 * * * -> Failed to parse cron expression. Period 24 not in range [0, 23]
#   0 0 1 */12 * -> accepted
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

for artifact in com.cronutils:cron-utils:9.2.1 org.slf4j:slf4j-api:2.0.17 org.slf4j:slf4j-nop:2.0.17; do
  mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact="$artifact" -DoutputDirectory=lib
done

cat >Steps.java <<'JAVA'
import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.parser.CronParser;

public class Steps {
    public static void main(String[] expressions) {
        CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
        for (String expression : expressions) {
            try {
                parser.parse(expression);
                System.out.println(expression + " -> accepted");
            } catch (IllegalArgumentException e) {
                System.out.println(expression + " -> " + e.getMessage());
            }
        }
    }
}
JAVA

output=$(java -cp 'lib/*' Steps.java '*/60 * * * *' '0 */24 * * *' '0 0 1 */12 *')
echo "$output"
[ "$output" = '*/60 * * * * -> Failed to parse cron expression. Period 60 not in range [0, 59]
0 */24 * * * -> Failed to parse cron expression. Period 24 not in range [0, 23]
0 0 1 */12 * -> accepted' ] || {
  echo "the behavior has changed" >&2
  exit 1
}
