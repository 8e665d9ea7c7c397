import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.spark.sql.SparkSession;

/** Runs each SQL file in one local Spark session and writes its rows to FILE.json. */
public class RunSpark {
  public static void main(String[] files) throws Exception {
    SparkSession spark = SparkSession.builder()
        .master("local[1]")
        .config("spark.driver.host", "127.0.0.1")
        .config("spark.ui.enabled", false)
        .config("spark.sql.shuffle.partitions", 1)
        .config("spark.sql.adaptive.enabled", false)
        .config("spark.sql.session.timeZone", "UTC")
        .config("spark.log.level", "ERROR")
        .getOrCreate();
    try {
      for (String file : files) {
        Files.write(Path.of(file + ".json"), spark.sql(Files.readString(Path.of(file))).toJSON().collectAsList());
      }
    } finally {
      spark.stop();
    }
  }
}
