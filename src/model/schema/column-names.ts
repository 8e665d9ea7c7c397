/** `MessageId` and `messageId` become `message_id`. */
export const toSnakeCase = (name: string): string => name.replaceAll(/([a-z\d])([A-Z])/g, '$1_$2').toLowerCase();

const conventions = {
  /** A dedup key. */
  key: /^(?:(?:idempoten\w+|dedup\w*|message|msg|event)_?(?:id|key|uuid|token|hash)|key)$/,
  /** An id that comes with the message, as opposed to one that the database generates. */
  externalKey: /(?:^|_)(?:message|msg|event|delivery|request|webhook|external|idempotency)_(?:id|key|uuid)$/,
  partition: /(?:^|_)(?:partition|shard|stream)(?:_(?:id|no|num|number|name))?$/,
  identifier: /(?:^|_|message|event)(?:id|key|uuid|guid|token)$/,
  rowId: /^_?(?:id|uuid|guid|pk|row_?id)$/,
  uuid: /uuid|guid/,
  /** A column with few distinct values. */
  category:
    /(?:^|_)(?:status|state|type|kind|handler|consumer|subscriber|processor|listener|group|topic|queue|region|method|version|retries|attempts|count)(?:_?(?:id|name|code))?$/,
  payload: /payload|body|content$|response$|result$|data$|^message$|^event$|serialized|operations/,
  /** The time at which the row was inserted or its message processed. */
  arrival:
    /^(?:receiv|arriv|insert|creat|ingest|process|consum|handl|add)(?:ed|al|ion|e)?(?:_?(?:at|on|time|ts|date|day))?(?:_utc)?$/,
  /** A column that is usually NULL, such as an error text or a lock. */
  exceptional: /error|exception|fail|abandon|^lock|deleted/,
  position: /(?:^|_)(?:offset|sequence|seq|position)(?:_number|_no)?$/,
} as const;

/** Whether a column's name conventionally means this. SQL itself does not say what a column is for. */
export const isNamedLike = (meaning: keyof typeof conventions, { name }: { readonly name: string }): boolean =>
  conventions[meaning].test(toSnakeCase(name));
