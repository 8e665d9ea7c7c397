package example.ledger;

/** A record that no retry can apply. */
class PoisonRecordException extends RuntimeException {
  /** Null if the record has no valid key. */
  final String key;

  PoisonRecordException(String reason, String key) {
    super(reason);
    this.key = key;
  }
}
