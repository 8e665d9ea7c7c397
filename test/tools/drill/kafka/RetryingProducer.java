import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends records one at a time with the stock producer. Arguments: BROKER TOPIC RECORDS IDEMPOTENT. */
public class RetryingProducer {
  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", args[0], "enable.idempotence", args[3]);
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int record = 0; record < Integer.parseInt(args[2]); record++) {
        producer.send(new ProducerRecord<>(args[1], "payment-" + record + ";")).get();
      }
    }
  }
}
