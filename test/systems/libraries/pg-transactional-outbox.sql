CREATE TABLE inbox (
  id uuid PRIMARY KEY, aggregate_type text, aggregate_id text, message_type text, segment text, concurrency text,
  payload jsonb, metadata jsonb, locked_until timestamptz, created_at timestamptz, processed_at timestamptz,
  abandoned_at timestamptz, started_attempts smallint, finished_attempts smallint);
CREATE INDEX ON inbox (processed_at);
