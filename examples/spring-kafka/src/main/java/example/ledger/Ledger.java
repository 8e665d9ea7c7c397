package example.ledger;

import java.util.regex.Pattern;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Applies a payment unless its key is in the dedup table. */
@Component
class Ledger {
  private static final Pattern KEY = Pattern.compile("[!-~]{1,100}");

  private final Queries queries;
  private final JdbcTemplate jdbc;

  Ledger(Queries queries, JdbcTemplate jdbc) {
    this.queries = queries;
    this.jdbc = jdbc;
  }

  @Transactional(propagation = Propagation.MANDATORY)
  public void apply(byte[] payload) {
    var payment = parse(payload);
    var key = payment.path("id").stringValueOpt().filter(KEY.asMatchPredicate())
        .orElseThrow(() -> new PoisonRecordException("invalid key", null));
    if (!insertKey(key)) {
      return;
    }
    if (!payment.path("account").isInt() || !payment.path("amount").isInt()) {
      throw new PoisonRecordException("invalid payment", key);
    }
    jdbc.update("""
        INSERT INTO account (id, balance) VALUES (?, ?)
        ON CONFLICT (id) DO UPDATE SET balance = account.balance + excluded.balance
        """, payment.get("account").intValue(), payment.get("amount").intValue());
  }

  private boolean insertKey(String key) {
    try {
      return queries.execRows("insert_inbox_key", key) == 1;
    } catch (DataIntegrityViolationException e) {
      // The table also rejects placeholder keys, such as the nil UUID.
      throw new PoisonRecordException("invalid key", null, e);
    }
  }

  private static JsonNode parse(byte[] payload) {
    try {
      return JsonMapper.shared().readTree(payload == null ? new byte[0] : payload);
    } catch (JacksonException e) {
      throw new PoisonRecordException("invalid JSON", null, e);
    }
  }
}
