CREATE TABLE EVENT_PUBLICATION (
  id uuid PRIMARY KEY, listener_id text, event_type text, serialized_event text, publication_date timestamptz,
  completion_date timestamptz, status text, completion_attempts int, last_resubmission_date timestamptz);
CREATE INDEX by_completion ON EVENT_PUBLICATION (completion_date);
