---
# Kinds of tables. Each script runs in a schema of its own. The tables whose names begin with t are damaged and restored.
without_key: CREATE TABLE t AS VALUES (1), (1), (NULL)
composite_key: CREATE TABLE t (a int, b text, c int, PRIMARY KEY (a, b) INCLUDE (c)); INSERT INTO t VALUES (1, 'a', 2)
serial: CREATE TABLE t (n serial PRIMARY KEY); INSERT INTO t DEFAULT VALUES
identity: CREATE TABLE t (n bigint GENERATED ALWAYS AS IDENTITY (START 5 INCREMENT 3)); INSERT INTO t DEFAULT VALUES
generated: CREATE TABLE t (n int, twice int GENERATED ALWAYS AS (2 * n) STORED); INSERT INTO t VALUES (2)
checks: CREATE TABLE t (n int NOT NULL DEFAULT 1 CHECK (n > 0) UNIQUE DEFERRABLE); INSERT INTO t VALUES (9); ALTER TABLE t ADD CHECK (n < 5) NOT VALID
exclusion: CREATE TABLE t (r int4range, EXCLUDE USING gist (r WITH &&)); INSERT INTO t VALUES ('[1,3)')
indexes: CREATE TABLE t AS SELECT 'A' AS a, ARRAY[1] AS b; CREATE UNIQUE INDEX ON t (lower(a) DESC) WHERE a > ''; CREATE INDEX ON t USING gin (b)
foreign_key: >-
  CREATE TABLE o (n int PRIMARY KEY); CREATE TABLE t (n int REFERENCES o ON DELETE CASCADE); INSERT INTO o VALUES (1); INSERT INTO t VALUES (1)
referenced: CREATE TABLE t (n int PRIMARY KEY); CREATE TABLE o (n int REFERENCES t); INSERT INTO t VALUES (1)
self_reference: CREATE TABLE t (n int PRIMARY KEY, up int REFERENCES t); INSERT INTO t VALUES (1, 2), (2, 1)
related_tables: >-
  CREATE TABLE t (n int PRIMARY KEY); CREATE TABLE t2 (n int REFERENCES t ON DELETE CASCADE); INSERT INTO t VALUES (1); INSERT INTO t2 VALUES (1)
range_partitions: >-
  CREATE TABLE t (n serial PRIMARY KEY, m int CHECK (m > 0)) PARTITION BY RANGE (n); CREATE INDEX ON t (m);
  CREATE TABLE p1 PARTITION OF t FOR VALUES FROM (0) TO (5); CREATE TABLE p2 PARTITION OF t DEFAULT; INSERT INTO t VALUES (1, 1), (7, 1)
nested_partitions: >-
  CREATE TABLE o (n int PRIMARY KEY); INSERT INTO o VALUES (1); CREATE TABLE t (n int UNIQUE REFERENCES o) PARTITION BY LIST (n);
  CREATE TABLE p PARTITION OF t DEFAULT PARTITION BY HASH (n); CREATE TABLE pp PARTITION OF p FOR VALUES WITH (MODULUS 1, REMAINDER 0);
  INSERT INTO t VALUES (1)
one_partition: >-
  CREATE TABLE o (n int PRIMARY KEY); INSERT INTO o VALUES (1); CREATE TABLE p (n serial PRIMARY KEY REFERENCES o) PARTITION BY LIST (n);
  CREATE TRIGGER same BEFORE UPDATE ON p FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
  CREATE TABLE t PARTITION OF p FOR VALUES IN (1); INSERT INTO p VALUES (1)
inheritance: >-
  CREATE TABLE t (n int PRIMARY KEY CHECK (n > 0)); CREATE TABLE t2 (m int) INHERITS (t); INSERT INTO t VALUES (1); INSERT INTO t2 VALUES (2, 3)
one_child: CREATE TABLE o (n int); CREATE TABLE t (m int) INHERITS (o); INSERT INTO t VALUES (1, 2)
large_objects: >-
  CREATE TABLE t AS VALUES (lo_from_bytea(0, repeat('abc', 5000)::bytea)), (lo_create(0)), (lo_from_bytea(0, 'short')), (NULL)
large_objects_in_array: >-
  CREATE TABLE t AS SELECT ARRAY[lo_from_bytea(0, 'first'), lo_from_bytea(0, 'second')] AS column1
row_security: >-
  CREATE TABLE t AS VALUES (1), (2); ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY one ON t USING (column1 = 1)
privileges: CREATE TABLE t AS SELECT 1 AS n; GRANT SELECT, UPDATE (n) ON t TO clerk WITH GRANT OPTION; REVOKE TRUNCATE ON t FROM app
triggers: >-
  CREATE TABLE t AS SELECT 1 AS n; CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
  CREATE TRIGGER closed BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()
extension_types: CREATE TABLE t (a citext PRIMARY KEY, b hstore); INSERT INTO t VALUES ('Ab', 'a=>1')
own_types: >-
  CREATE TYPE e AS ENUM ('a'); CREATE DOMAIN d int CHECK (VALUE > 0); CREATE TYPE c AS (x e, y d); CREATE TABLE t AS SELECT ARRAY[('a', 1)::c] AS v
odd_values: >-
  CREATE TABLE t AS VALUES (E'\\.\n\t\\Nü', 'NaN'::float8, 0.1::float4, '\x00ff'::bytea, '-infinity'::timestamptz, '{"a":  1}'::json, 1.5::money)
storage: >-
  CREATE TABLE t (gone int, a text COLLATE "C") WITH (fillfactor = 70); ALTER TABLE t DROP gone, ALTER a SET STORAGE EXTERNAL, REPLICA IDENTITY FULL;
  INSERT INTO t VALUES (repeat('long', 50000)); COMMENT ON TABLE t IS 'it''s long'
quoted_names: CREATE TABLE "t ""A"".b" ("select" serial PRIMARY KEY, "Ü x" int); INSERT INTO "t ""A"".b" DEFAULT VALUES
long_name: CREATE TABLE t_with_a_name_of_sixty_three_bytes_which_is_the_limit_for_names AS SELECT 1 AS n
