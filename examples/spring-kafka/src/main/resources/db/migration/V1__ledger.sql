CREATE TABLE account (id bigint PRIMARY KEY, balance bigint NOT NULL);

-- The generated migration expects its schema to exist.
CREATE SCHEMA dedup;
