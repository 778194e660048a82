# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what is around a table: objects that need it, code that it needs, and relations that are not restored.

As in :mod:`facts`, the queries read only catalogs.
"""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import REPLACED, RESTORED
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition, Table

_OPTIONS = "' WITH (' || array_to_string(c.reloptions, ', ') || ')'"
_VIEW = f"""format('CREATE %sVIEW %s%s AS%s%s', CASE c.relkind WHEN 'm' THEN 'MATERIALIZED ' END, c.oid::regclass,
  {_OPTIONS}, rtrim(pg_get_viewdef(c.oid), ';'),
  CASE WHEN c.relkind = 'm' AND NOT c.relispopulated THEN ' WITH NO DATA' END)"""
#: The parts of the view or partition ``c`` that it does not get from a parent. Foreign keys (place 5) and
#: its owner (place 0) need more rights, or other tables.
_OWN = f"""
SELECT strpos('puxcf', contype::text) AS place, pg_describe_object(tableoid, oid, 0) AS name,
       format('ALTER TABLE %s ADD CONSTRAINT %I %s', c.oid::regclass, conname, pg_get_constraintdef(oid)) AS sql
  FROM pg_constraint WHERE conrelid = c.oid AND contype IN ('p', 'u', 'x', 'c', 'f') AND coninhcount = 0
   AND conparentid = 0
UNION ALL
SELECT 6, pg_describe_object(i.tableoid, i.oid, 0), regexp_replace(pg_get_indexdef(i.oid), ' ON ONLY ', ' ON ')
  FROM pg_index JOIN pg_class i ON i.oid = indexrelid
 WHERE indrelid = c.oid AND indisvalid AND NOT i.relispartition
   AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = c.oid AND conindid = i.oid AND contype <> 'f')
UNION ALL
SELECT 7, pg_describe_object(tableoid, oid, 0), pg_get_statisticsobjdef(oid)
  FROM pg_statistic_ext WHERE stxrelid = c.oid
UNION ALL
SELECT 8, sql, sql FROM unnest(ARRAY[
    'ALTER TABLE ' || c.oid::regclass || ' SET (' || array_to_string(c.reloptions, ', ') || ')']) AS sql
 WHERE c.relispartition AND sql IS NOT NULL
UNION ALL
SELECT 8, sql, sql FROM pg_attribute a, format('ALTER TABLE %s ALTER %I SET NOT NULL', c.oid::regclass, attname) AS sql
 WHERE attrelid = c.oid AND attnotnull AND EXISTS (
   SELECT FROM pg_attribute WHERE attrelid = pg_partition_root(c.oid) AND attname = a.attname AND NOT attnotnull)
UNION ALL
SELECT 0, sql, sql FROM format('ALTER TABLE %s OWNER TO %I', c.oid::regclass, c_owner.rolname) AS sql
 WHERE c.relowner <> (SELECT relowner FROM pg_class WHERE oid = pg_partition_root(c.oid))
UNION ALL
SELECT 8, pg_describe_object(d.tableoid, d.oid, 0),
       format('ALTER TABLE %s ALTER %I SET DEFAULT %s', c.oid::regclass, attname, pg_get_expr(adbin, adrelid))
  FROM pg_attrdef d JOIN pg_attribute a ON attrelid = adrelid AND attnum = adnum
 WHERE adrelid = c.oid AND attgenerated = '' AND NOT EXISTS (
   SELECT FROM pg_attrdef top JOIN pg_attribute b ON b.attrelid = top.adrelid AND b.attnum = top.adnum
    WHERE top.adrelid = pg_partition_root(c.oid) AND b.attname = a.attname
      AND pg_get_expr(top.adbin, top.adrelid) = pg_get_expr(d.adbin, d.adrelid))
UNION ALL
SELECT 8 + place, one ->> 1, one ->> 1 FROM json_array_elements(({facts.ATTACHED})) WITH ORDINALITY AS u (one, place)"""
_RELATION = (
    """pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_roles c_owner ON c_owner.oid = c.relowner"""
)
#: Everything that DROP TABLE ... CASCADE removes, and that the table's own definition lacks. An object needs only
#: objects of a lower ``level``. ``relation``: the table or view to which it belongs. Views may form a circle.
OBJECTS = f"""
WITH RECURSIVE tree AS (SELECT {{oid}}::oid AS oid UNION SELECT relid FROM pg_partition_tree({{oid}})),
reached (classid, objid, objsubid, level) AS (
  SELECT 'pg_class'::regclass::oid, oid, 0, 0 FROM tree
  UNION SELECT classid, objid, 0, 0 FROM pg_depend JOIN pg_sequence ON seqrelid = objid
         WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid IN (TABLE tree)
  UNION
  SELECT CASE WHEN w.oid IS NULL THEN d.classid ELSE 'pg_class'::regclass::oid END, coalesce(ev_class, d.objid),
         d.objsubid, level + 1
    FROM reached r CROSS JOIN LATERAL (
      SELECT r.classid, r.objid
      UNION ALL SELECT y.tableoid, unnest(ARRAY[y.oid, typarray]) FROM pg_class JOIN pg_type y ON y.oid = reltype
                 WHERE pg_class.oid = r.objid AND r.classid = pg_class.tableoid) AS used (classid, objid)
    JOIN pg_depend d ON refclassid = used.classid AND refobjid = used.objid AND deptype IN ('n', 'a')
    LEFT JOIN pg_rewrite w ON w.tableoid = d.classid AND w.oid = d.objid AND rulename = '_RETURN'
   WHERE r.objsubid = 0 AND level < 32 AND ev_class IS DISTINCT FROM r.objid
     AND (d.objsubid > 0 OR d.classid = ANY (ARRAY['pg_rewrite', 'pg_proc', 'pg_policy', 'pg_attrdef', 'pg_trigger',
                                                   'pg_constraint', 'pg_publication_rel']::regclass[]))),
found AS (SELECT classid, objid, objsubid, max(level) AS level FROM reached WHERE level > 0 GROUP BY 1, 2, 3),
views AS (SELECT objid AS oid, level FROM found JOIN pg_class c ON c.tableoid = classid AND c.oid = objid
           WHERE objsubid = 0 AND relkind IN ('v', 'm')),
others (classid, objid, objsubid, relation, owner, sql) AS NOT MATERIALIZED (
  SELECT tableoid, oid, 0, ev_class, NULL::oid, ARRAY[rtrim(pg_get_ruledef(oid), ';')] FROM pg_rewrite
  UNION ALL SELECT tableoid, oid, 0, polrelid, NULL, ARRAY[{facts.POLICY}] FROM pg_policy
  UNION ALL SELECT tableoid, oid, 0, tgrelid, NULL, ARRAY[pg_get_triggerdef(oid)] FROM pg_trigger WHERE NOT tgisinternal
  UNION ALL SELECT tableoid, oid, 0, conrelid, NULL, ARRAY[
      format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))]
    FROM pg_constraint WHERE conparentid = 0 AND conrelid <> 0
  UNION ALL SELECT d.tableoid, d.oid, 0, adrelid, NULL, ARRAY[
      format('ALTER TABLE %s ALTER %I SET DEFAULT %s', adrelid::regclass, attname, pg_get_expr(adbin, adrelid))]
    FROM pg_attrdef d JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
  UNION ALL SELECT 'pg_class'::regclass, attrelid, attnum, attrelid, NULL, ARRAY[
      format('ALTER TABLE %s ADD %I %s', attrelid::regclass, attname, format_type(atttypid, atttypmod))]
    FROM pg_attribute WHERE attnum > 0
  UNION ALL SELECT r.tableoid, r.oid, 0, NULL, pubowner, ARRAY[
      format('ALTER PUBLICATION %I ADD TABLE ONLY %s%s%s', pubname, prrelid::regclass,
        (SELECT ' (' || string_agg(quote_ident(attname), ', ') || ')'
           FROM pg_attribute WHERE attrelid = prrelid AND attnum = ANY (prattrs)),
        ' WHERE (' || pg_get_expr(prqual, prrelid) || ')')]
    FROM pg_publication_rel r JOIN pg_publication p ON p.oid = prpubid
  UNION ALL SELECT tableoid, oid, 0, NULL, proowner, CASE WHEN prokind <> 'a' THEN
    ARRAY['SET LOCAL check_function_bodies = off', pg_get_functiondef(oid)] || ARRAY(
      SELECT format('REVOKE ALL ON ROUTINE %s FROM PUBLIC', oid::regprocedure) WHERE proacl IS NOT NULL
      UNION ALL SELECT format('GRANT EXECUTE ON ROUTINE %s TO %s', oid::regprocedure,
                              CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
                  FROM aclexplode(proacl)) END
    FROM pg_proc)
SELECT coalesce(json_agg(json_build_object('name', name, 'relation', relation::regclass, 'level', level,
         'role', pg_get_userbyid(owner), 'sql', sql) ORDER BY level, relation, place, name), '[]') FROM (
  SELECT own.name, c.oid AS relation, CASE place WHEN 5 THEN 1 WHEN 0 THEN 2 ELSE 0 END AS level, place,
         ARRAY[own.sql] AS sql, (SELECT relowner FROM pg_class WHERE oid = {{oid}}) AS owner
    FROM tree JOIN ({_RELATION}) ON c.oid = tree.oid, LATERAL ({_OWN}) AS own WHERE c.oid <> {{oid}}
  UNION ALL
  SELECT pg_describe_object(c.tableoid, c.oid, 0), c.oid, level + 1, 0,
         {_VIEW} || ARRAY(SELECT sql FROM ({_OWN}) AS own ORDER BY place), c.relowner
    FROM views JOIN ({_RELATION}) ON c.oid = views.oid
  UNION ALL
  SELECT pg_describe_object(f.classid, f.objid, f.objsubid), relation, level + 1, 0, sql,
         coalesce(owner, (SELECT relowner FROM pg_class WHERE oid = relation))
    FROM found f, LATERAL (SELECT * FROM others o
      WHERE (o.classid, o.objid, o.objsubid) = (f.classid, f.objid, f.objsubid) OFFSET 0) AS one
   WHERE relation IS NULL OR f.classid = 'pg_rewrite'::regclass
      OR relation NOT IN (TABLE tree UNION ALL SELECT oid FROM views)) AS objects;
"""
#: These types, functions and operators, and all that they need. ``labels``: the values of an enum, by their OID.
#: ``foreign``: a role without superuser rights can replace it, or hide it behind a function that fits better.
USED = """
WITH RECURSIVE code (classid, objid, owner, place, arguments) AS (
  SELECT tableoid, oid, typowner, typnamespace, NULL::oid[] FROM pg_type
  UNION ALL SELECT tableoid, oid, proowner, pronamespace, proargtypes::oid[] FROM pg_proc
  UNION ALL SELECT tableoid, oid, oprowner, oprnamespace, ARRAY[oprleft, oprright] FROM pg_operator
  UNION ALL SELECT tableoid, oid, opcowner, opcnamespace, NULL FROM pg_opclass),
used AS (
  SELECT classid, objid FROM code
   WHERE pg_describe_object(classid, objid, 0) IN (SELECT json_array_elements_text({names}))
  UNION
  SELECT refclassid, refobjid FROM used u CROSS JOIN LATERAL (
      SELECT u.classid, u.objid
      UNION ALL SELECT tableoid, oid FROM pg_constraint WHERE contypid = u.objid
      UNION ALL SELECT 'pg_class'::regclass, typrelid FROM pg_type WHERE oid = u.objid) AS part (classid, objid)
    JOIN pg_depend d ON d.classid = part.classid AND d.objid = part.objid
   WHERE refclassid = ANY (ARRAY['pg_type', 'pg_proc', 'pg_operator', 'pg_opclass']::regclass[]))
SELECT coalesce(json_object_agg(pg_describe_object(classid, objid, 0), json_build_object(
  'foreign', EXISTS (SELECT FROM pg_roles o WHERE NOT o.rolsuper AND (o.oid = owner OR o.rolcanlogin AND (
     pg_has_role(o.oid, (SELECT nspowner FROM pg_namespace WHERE oid = place), 'MEMBER')
     OR has_schema_privilege(o.oid, place, 'CREATE')
        AND EXISTS (SELECT FROM pg_type WHERE oid = ANY (arguments) AND typtype = 'p' AND typname ~ '^any')))),
  'labels', (SELECT json_object_agg(oid, enumlabel) FROM pg_enum WHERE enumtypid = y.oid),
  'sql', CASE
    WHEN EXISTS (SELECT FROM pg_depend d WHERE (d.classid, d.objid, deptype) = (used.classid, used.objid, 'e'))
      THEN NULL
    WHEN p.prokind = 'f' THEN pg_get_functiondef(p.oid)
    WHEN typtype = 'e' THEN format('CREATE TYPE %s AS ENUM (%s)', y.oid::regtype,
      (SELECT string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = y.oid))
    WHEN typtype = 'c' THEN format('CREATE TYPE %s AS (%s)', y.oid::regtype,
      (SELECT string_agg(format('%I %s', attname, format_type(atttypid, atttypmod)), ', ' ORDER BY attnum)
         FROM pg_attribute WHERE attrelid = typrelid AND attnum > 0 AND NOT attisdropped))
    WHEN typtype = 'd' THEN concat_ws(' ', 'CREATE DOMAIN', y.oid::regtype, 'AS', format_type(typbasetype, typtypmod),
      CASE WHEN typnotnull THEN 'NOT NULL' END,
      (SELECT string_agg(pg_get_constraintdef(oid), ' ' ORDER BY conname)
         FROM pg_constraint WHERE contypid = y.oid AND contype = 'c')) END)), json_build_object())
  FROM used JOIN code USING (classid, objid)
  LEFT JOIN pg_type y ON y.tableoid = classid AND y.oid = objid
  LEFT JOIN pg_proc p ON p.tableoid = classid AND p.oid = objid;
"""
_SEQUENCE = """SELECT format('CREATE SEQUENCE %s AS %s START %s INCREMENT %s MINVALUE %s MAXVALUE %s%s%s',
    c.oid::regclass, seqtypid::regtype, seqstart, seqincrement, seqmin, seqmax, CASE WHEN seqcycle THEN ' CYCLE' END,
    E';\\nSELECT setval(' || quote_literal(c.oid::regclass::text) || ', ' || pg_sequence_last_value(c.oid) || ')')
  FROM pg_sequence WHERE seqrelid = c.oid"""
#: Relations with rows that are not restored, although a ``*`` or a parent stands for them. Only its comment shows that
#: a table is left from an earlier restore: the application may have a table with such a name, too.
LEFT_OUT = f"""
SELECT coalesce(json_object_agg(
    CASE relpersistence WHEN 'u' THEN 'unlogged ' ELSE '' END || pg_describe_object(c.tableoid, c.oid, 0),
    CASE WHEN relkind = 'S' THEN ({_SEQUENCE}) WHEN relkind = 'm' THEN {_VIEW} ELSE format('CREATE %sTABLE %s (%s)',
      CASE WHEN relkind = 'f' THEN 'FOREIGN ' WHEN relpersistence = 'u' THEN 'UNLOGGED ' END, c.oid::regclass,
      (SELECT string_agg(format('%I %s', attname, format_type(atttypid, atttypmod)), ', ' ORDER BY attnum)
         FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped)) END
    || (SELECT coalesce(string_agg(E';\\n' || sql, '' ORDER BY place), '') FROM ({_OWN}) AS own
         WHERE c.relkind <> 'S')), json_build_object())
  FROM {_RELATION}
 WHERE relkind IN ('r', 'f', 'm', 'S') AND relpersistence <> 't' AND NOT relispartition AND {facts.OF_USERS}
   AND NOT (relname ~ '{RESTORED}$' AND coalesce(obj_description(c.oid, 'pg_class'), '') ~ 'fraiseql[.]resilience')
   AND (relkind <> 'S' OR NOT EXISTS (
     SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype IN ('a', 'i')))
   AND (relkind <> 'r' OR relpersistence = 'u' OR relnatts = 0 OR relname ~ '({RESTORED}|{REPLACED})$'
        OR EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e'))
   AND (EXISTS (SELECT FROM json_array_elements_text({{schemas}}) AS one WHERE one IN ('', nspname))
        OR (relkind = 'f' OR relpersistence = 'u') AND EXISTS (
          SELECT FROM pg_inherits JOIN pg_class p ON p.oid = inhparent JOIN pg_namespace s ON s.oid = p.relnamespace
           WHERE inhrelid = c.oid AND (s.nspname, p.relname) IN (
             SELECT name ->> 0, name ->> 1 FROM json_array_elements({{names}}) AS name)));
"""
#: ``references``: whether the role may create a foreign key to the table.
RELATED = """SELECT json_build_object(
  'superusers', (SELECT json_agg(DISTINCT r.rolname) FROM pg_roles s, pg_roles r
                  WHERE s.rolsuper AND pg_has_role(r.oid, s.oid, 'MEMBER')),
  'tables', (SELECT coalesce(json_object_agg(c.oid::regclass, json_build_object('owner', pg_get_userbyid(relowner),
                      'references', has_table_privilege({role}, c.oid, 'REFERENCES'))), json_build_object())
               FROM pg_class c
              WHERE relkind IN ('r', 'p', 'f')
                AND c.oid::regclass::text IN (SELECT json_array_elements_text({names}))));
"""


def objects(server: LocalServer, database: str, table: Definition, timeout: float) -> list[dict[str, t.Any]]:
    """The objects that need the table, each with its ``name``, its ``sql``, and the ``role`` that owns it."""
    found = facts.ask(server, database, OBJECTS.format(oid=int(table["oid"])), timeout)
    chunks = {one["text"] for one in table["chunks"]}
    return [one for one in found if one["relation"] not in chunks]


def used(server: LocalServer, database: str, names: t.Sequence[str]) -> dict[str, dict[str, t.Any]]:
    """The types, functions and operators with these names, and all that they need, as far as they exist."""
    return facts.ask(server, database, USED.format(names=facts.listed(names))) if names else {}


def left_out(server: LocalServer, asked: t.Sequence[Table], tables: t.Sequence[Table]) -> dict[str, str]:
    """The SQL of each relation that is not restored, by its name. ``tables``: the result of ``facts.expanded``."""
    schemas = facts.listed(one.schema for one in asked if not one.name)
    names = facts.listed((one.schema, one.name) for one in tables)
    found: dict[str, str] = facts.ask(server, asked[0].database, LEFT_OUT.format(schemas=schemas, names=names))
    return found


def related(server: LocalServer, database: str, role: str, tables: t.Iterable[Definition]) -> dict[str, t.Any]:
    """The ``superusers``, and the ``tables`` to which foreign keys and inheritance tie these, as far as they exist."""
    names: set[str] = set()
    for table in tables:
        names |= {one["references"] for one in table["constraints"] if one["type"] == "f"}
        names |= {one["text"] for one in table["referenced_by"]}
        names |= {link[end] for link in table["family"] for end in ("parent", "child")}
    found: dict[str, t.Any] = facts.ask(server, database, RELATED.format(role=literal(role), names=facts.listed(names)))
    return found
