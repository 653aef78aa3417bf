<!-- The nodes (the loggers "rumor.NAME") log only in the quick tests, whose output appears only after a failure. Slow
     tests and trials also use this file, and print their figures to the console. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="rumor" level="${test.log.level:-OFF}"/>
  <logger name="org.jgroups" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="console"/>
  </root>
</configuration>
