<!-- Tests provoke all that a node complains of (the loggers "rumor.NAME"); only what nobody expects is shown. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="rumor" level="OFF"/>
  <logger name="org.jgroups" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="console"/>
  </root>
</configuration>
