package example.ledger;

/** A record that no retry can apply. */
class PoisonRecordException extends RuntimeException {
  /** Null if the record has no valid key. */
  final String key;

  PoisonRecordException(String reason, String key) {
    this(reason, key, null);
  }

  PoisonRecordException(String reason, String key, Throwable cause) {
    super(reason, cause);
    this.key = key;
  }

  /** Spring wraps the exception of a listener, which can have a cause of its own. */
  static PoisonRecordException findIn(Throwable error) {
    for (var each = error; each != null; each = each.getCause()) {
      if (each instanceof PoisonRecordException poison) {
        return poison;
      }
    }
    throw new IllegalStateException("Only a poison record may be dead-lettered", error);
  }
}
