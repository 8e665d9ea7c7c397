CREATE TABLE cap.received (
  "Id" bigint PRIMARY KEY, "Version" varchar(20), "Name" varchar(200), "Group" varchar(200), "Content" text,
  "Retries" int, "Added" timestamp, "ExpiresAt" timestamp, "StatusName" varchar(50));
CREATE INDEX ON cap.received ("ExpiresAt", "StatusName");
CREATE TABLE cap.published (
  "Id" bigint PRIMARY KEY, "Version" varchar(20), "Name" varchar(200), "Content" text,
  "Retries" int, "Added" timestamp, "ExpiresAt" timestamp, "StatusName" varchar(50));
CREATE INDEX ON cap.published ("ExpiresAt", "StatusName");
