import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Array;
import java.sql.*;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.*;
import org.flywaydb.core.Flyway;
import tools.jackson.databind.json.JsonMapper;

/** Runs Flyway and JDBC for java.ts. Each request and each reply is one line of JSON. */
public class Tools {
  public record Value(String type, String text, List<Value> items) {}

  public record Request(
      String command, String url, Map<String, String> settings, String sql, List<Value> values) {}

  private static Connection connection;

  public static void main(String[] args) throws Exception {
    // A zone other than the server's exposes a driver that converts times.
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    var replies = System.out;
    System.setOut(System.err);
    var json = new JsonMapper();
    var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = requests.readLine()) != null; ) {
      Map<String, Object> reply;
      try {
        reply = Map.of("result", handle(json.readValue(line, Request.class)));
      } catch (Exception error) {
        reply = Map.of("error", error.toString());
      }
      replies.println(json.writeValueAsString(reply));
    }
  }

  private static Object handle(Request request) throws SQLException {
    switch (request.command()) {
      case "migrate" -> {
        var flyway = Flyway.configure().configuration(request.settings()).load();
        // Flyway rejects a schema that has tables but no history.
        flyway.baseline();
        return flyway.migrate().migrationsExecuted;
      }
      case "connect" -> connection = DriverManager.getConnection(request.url());
      case "disableAutoCommit" -> connection.setAutoCommit(false);
      case "rollback" -> connection.rollback();
      case "close" -> connection.close();
      default -> {
        return query(request);
      }
    }
    return "done";
  }

  private static Object query(Request request) throws SQLException {
    try (var statement = connection.prepareStatement(request.sql())) {
      int index = 1;
      for (var value : request.values()) {
        if (value.type().equals("OTHER")) statement.setObject(index++, value.text(), Types.OTHER);
        else statement.setObject(index++, parse(value));
      }
      return switch (request.command()) {
        case ":execrows" -> statement.executeUpdate();
        case ":one", ":many" -> readRows(statement.executeQuery());
        case ":exec" -> {
          statement.execute();
          yield "done";
        }
        default -> throw new IllegalArgumentException(request.command());
      };
    }
  }

  private static Object parse(Value value) {
    return switch (value.type()) {
      case "String" -> value.text();
      case "Integer" -> Integer.valueOf(value.text());
      case "Long" -> Long.valueOf(value.text());
      case "UUID" -> UUID.fromString(value.text());
      case "UUID as byte[]" -> HexFormat.of().parseHex(value.text().replace("-", ""));
      case "OffsetDateTime" -> OffsetDateTime.parse(value.text());
      case "LocalDateTime" -> LocalDateTime.parse(value.text());
      case "Timestamp" -> Timestamp.valueOf(value.text());
      case "byte[]" -> value.text().getBytes(UTF_8);
      case "array" -> {
        var items = value.items().stream().map(Tools::parse).toList();
        yield items.toArray((Object[]) Array.newInstance(items.get(0).getClass(), 0));
      }
      default -> throw new IllegalArgumentException(value.type());
    };
  }

  private static List<List<Value>> readRows(ResultSet result) throws SQLException {
    var rows = new ArrayList<List<Value>>();
    while (result.next()) {
      var row = new ArrayList<Value>();
      for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
        var cell = result.getObject(column);
        if (cell instanceof Blob) cell = result.getBytes(column);
        var text = cell instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(cell);
        row.add(new Value(cell == null ? "null" : cell.getClass().getSimpleName(), text, List.of()));
      }
      rows.add(row);
    }
    return rows;
  }
}
