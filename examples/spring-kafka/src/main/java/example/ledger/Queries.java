package example.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Runs the generated queries by name. Pass the arguments in the order of the query's "Parameters" line. */
@Component
class Queries {
  private final Map<String, String> sql = new HashMap<>();
  private final JdbcTemplate jdbc;

  Queries(JdbcTemplate jdbc, @Value("classpath:dedup/consumer.queries.sql") Resource file) throws IOException {
    this.jdbc = jdbc;
    var query = Pattern.compile("(?ms)^-- name: (\\w+) :\\w+(.*?)(?=^-- name: |\\z)")
        .matcher(file.getContentAsString(StandardCharsets.UTF_8));
    while (query.find()) {
      sql.put(query.group(1), query.group(2).replaceAll("(?m)^--.*", "").replaceAll("\\$\\d+", "?").strip());
    }
  }

  /** Some :exec queries are a SELECT, which JdbcTemplate.update rejects. */
  void exec(String name, Object... args) {
    jdbc.execute(sql.get(name), (PreparedStatement statement) -> {
      new ArgumentPreparedStatementSetter(args).setValues(statement);
      return statement.execute();
    });
  }

  int execRows(String name, Object... args) {
    return jdbc.update(sql.get(name), args);
  }

  <T> T one(String name, Class<T> type, Object... args) {
    return jdbc.queryForObject(sql.get(name), type, args);
  }
}
