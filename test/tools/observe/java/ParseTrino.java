import io.trino.sql.parser.ParsingException;
import io.trino.sql.parser.SqlParser;

/** Parses each argument and prints "ok" or the syntax error. */
public class ParseTrino {
  public static void main(String[] queries) {
    for (String query : queries) {
      try {
        new SqlParser().createStatement(query);
        System.out.println("ok");
      } catch (ParsingException error) {
        System.out.println(error.getMessage());
      }
    }
  }
}
