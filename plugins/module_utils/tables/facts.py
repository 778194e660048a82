# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the definition of one table from PostgreSQL's catalogs, as the role that only reads.

The queries read only catalogs, so they call no code of the table's owner.
"""

from __future__ import annotations

import csv
import json
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import REPLACED, RESTORED, others
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table, with_heirs

#: A table as :func:`read` returns it.
Definition = dict[str, t.Any]

SECONDS = 60.0
DATABASES = """SELECT coalesce(json_agg(datname ORDER BY datname), '[]') FROM pg_database
 WHERE datallowconn AND datconnlimit <> -2 AND NOT datistemplate"""
TABLES = """SELECT coalesce(json_agg(format('%s.%s', nspname, relname)), '[]')
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
 WHERE relkind IN ('r', 'p') AND nspname <> 'information_schema' AND nspname !~ '^pg_';
"""
OF_USERS = "nspname <> 'information_schema' AND nspname !~ '^(pg|_timescaledb)_'"
#: The tables that a ``*`` stands for. Partitions come with their table, and extensions create their own tables.
ALL = f"""SELECT coalesce(json_agg(json_build_array(nspname, relname) ORDER BY c.oid), '[]')
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
 WHERE {{schema}} IN ('', nspname) AND {OF_USERS}
   AND (relkind = 'r' OR relkind = 'p' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid))
   AND relpersistence = 'p' AND relnatts > 0 AND NOT relispartition AND relname !~ '({RESTORED}|{REPLACED})$'
   AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e');
"""
#: Each parent with a child whose rows are in the backups.
CHILDREN = """
SELECT coalesce(json_agg(json_build_array(above.nspname, p.relname, n.nspname, c.relname) ORDER BY c.oid), '[]')
  FROM pg_inherits JOIN pg_class p ON p.oid = inhparent JOIN pg_namespace above ON above.oid = p.relnamespace
  JOIN pg_class c ON c.oid = inhrelid JOIN pg_namespace n ON n.oid = c.relnamespace
 WHERE p.relkind = 'r' AND c.relkind = 'r' AND c.relpersistence = 'p';
"""
#: With the OID, this identifies a renamed table. The OID is not enough, because another timeline uses it again.
_CREATED_BY = "SELECT xmin::text::bigint FROM pg_attribute WHERE attrelid = c.oid AND attnum = -6"
NAMED = f"""SELECT json_build_array(nspname, relname) FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
 WHERE c.oid = {{oid}} AND ({_CREATED_BY}) = {{created_by}};
"""
#: The schema of TimescaleDB's functions.
TIMESCALE = "SELECT to_json(extnamespace::regnamespace::text) FROM pg_extension WHERE extname = 'timescaledb'"
NUMBERS = """SELECT json_build_object(
  'database', (SELECT oid::bigint FROM pg_database WHERE datname = current_database()),
  'oids', coalesce(json_agg(part::bigint), '[]'),
  'files', array_remove(coalesce(array_agg(pg_relation_filenode(part)::bigint), ARRAY[]::bigint[]), NULL))
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace,
       LATERAL (SELECT c.oid UNION SELECT relid::oid FROM pg_partition_tree(c.oid)
                UNION SELECT inhrelid FROM pg_inherits WHERE inhparent = c.oid) AS parts (part)
 WHERE (nspname, relname) IN (SELECT name ->> 0, name ->> 1 FROM json_array_elements({names}) AS name);
"""
SCHEMAS = "SELECT json_agg(nspname) FROM pg_namespace;"
#: What a role may do in a schema. Null if the role or the schema is missing.
#: ``superuser``: also a role that can become one.
#: ``resident``: whether the role owns a table in the schema.
#: ``replacer``: another role that owns the schema. It can rename the schema, and put its own table in the place of one
#: that is being loaded. ``schemas``: those of the given ones in which no code of another role can be called by
#: mistake. ``published``: whether subscribers get the rows of new tables.
OWNER = f"""SELECT json_build_object(
  'superuser', EXISTS (SELECT FROM pg_roles s WHERE s.rolsuper AND pg_has_role(r.oid, s.oid, 'MEMBER')),
  'resident', EXISTS (SELECT FROM pg_class WHERE relnamespace = n.oid AND relowner = r.oid AND relkind IN ('r', 'p')),
  'published', EXISTS (SELECT FROM pg_publication WHERE puballtables)
     OR EXISTS (SELECT FROM pg_publication_namespace WHERE pnnspid = n.oid),
  'may_create', has_schema_privilege(r.oid, n.oid, 'CREATE'),
  'replacer', (SELECT min(o.rolname::text) {others("r.oid")} AND pg_has_role(o.oid, nspowner, 'MEMBER')),
  'schemas', (SELECT coalesce(json_agg(p.nspname), '[]') FROM pg_namespace p
     WHERE p.nspname IN (SELECT json_array_elements_text({{schemas}}))
       AND has_schema_privilege(r.oid, p.oid, 'USAGE')
       AND NOT EXISTS (SELECT {others("r.oid")} AND has_schema_privilege(o.oid, p.oid, 'CREATE'))
       AND NOT EXISTS (SELECT FROM (SELECT proowner, pronamespace FROM pg_proc
                                    UNION ALL SELECT oprowner, oprnamespace FROM pg_operator) AS code (owner, place)
                         JOIN pg_roles w ON w.oid = code.owner
                        WHERE place = p.oid AND NOT w.rolsuper AND NOT pg_has_role(w.oid, r.oid, 'MEMBER'))))
  FROM pg_roles r, pg_namespace n WHERE rolname = {{owner}} AND nspname = {{schema}};
"""

#: ``required``: without the constraints that PostgreSQL 18 and newer have for this.
#: ``settings``: how its values are stored and analyzed, as ``ALTER COLUMN`` needs it.
#: ``object``: whether its values may refer to large objects.
_COLUMNS = """
SELECT json_agg(json_build_object('name', attname, 'type', format_type(atttypid, atttypmod),
         'required', attnotnull AND NOT EXISTS (
            SELECT FROM pg_constraint WHERE conrelid = attrelid AND contype = 'n' AND conkey = ARRAY[attnum]),
         'object', 'oid'::regtype IN (
            atttypid, typbasetype, typelem, (SELECT e.typbasetype FROM pg_type e WHERE e.oid = pg_type.typelem)),
         'identity', attidentity, 'generated', attgenerated, 'default', pg_get_expr(adbin, adrelid),
         'settings', array_remove(ARRAY[
            'SET STORAGE ' || CASE nullif(attstorage, typstorage)
               WHEN 'p' THEN 'PLAIN' WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' WHEN 'x' THEN 'EXTENDED' END,
            'SET COMPRESSION ' || CASE attcompression WHEN 'p' THEN 'pglz' WHEN 'l' THEN 'lz4' END,
            'SET STATISTICS ' || CASE WHEN attstattarget >= 0 THEN attstattarget END,
            'SET (' || array_to_string(attoptions, ', ') || ')'], NULL),
         'collation', (SELECT format('%I.%I', nspname, collname)
                         FROM pg_collation l JOIN pg_namespace ON pg_namespace.oid = collnamespace
                        WHERE l.oid = attcollation AND attcollation <> typcollation)) ORDER BY attnum)
  FROM pg_attribute a JOIN pg_type ON pg_type.oid = atttypid
  LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
 WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped"""
#: ``options``: storage parameters of the constraint's index.
#: ``pairs``: own column, other column, and the operator that compares them.
_CONSTRAINTS = """
SELECT coalesce(json_agg(json_build_object('name', conname, 'type', contype, 'definition', pg_get_constraintdef(k.oid),
         'options', (SELECT reloptions FROM pg_class i WHERE i.oid = conindid AND contype IN ('p', 'u', 'x')),
         'inherited', conparentid <> 0, 'period', to_jsonb(k) -> 'conperiod',
         'self', confrelid = conrelid, 'references', quote_ident(fn.nspname) || '.' || quote_ident(f.relname),
         'pairs', (SELECT json_agg(json_build_array(a.attname, b.attname, format('OPERATOR(%I.%s)', nspname, oprname))
                                   ORDER BY place)
                     FROM unnest(conkey, confkey, conpfeqop) WITH ORDINALITY AS u (own, other, equal, place)
                     JOIN pg_attribute a ON a.attrelid = conrelid AND a.attnum = own
                     JOIN pg_attribute b ON b.attrelid = confrelid AND b.attnum = other
                     JOIN pg_operator o ON o.oid = equal JOIN pg_namespace ON pg_namespace.oid = oprnamespace)
       ) ORDER BY strpos('npuxcf', contype::text), conname), '[]')
  FROM pg_constraint k LEFT JOIN pg_class f ON f.oid = confrelid LEFT JOIN pg_namespace fn ON fn.oid = f.relnamespace
 WHERE conrelid = c.oid AND contype IN ('n', 'p', 'u', 'x', 'c', 'f')
   AND NOT EXISTS (SELECT FROM pg_constraint up WHERE up.oid = k.conparentid AND up.conrelid = k.conrelid)"""
#: ``rest``: the definition after the table's name.
_INDEXES = """
SELECT coalesce(json_agg(json_build_object('name', i.relname, 'unique', indisunique,
         'rest', substr(pg_get_indexdef(indexrelid), 1 + length(format('CREATE %sINDEX %I ON %s%I.%I ',
                        CASE WHEN indisunique THEN 'UNIQUE ' END, i.relname, CASE c.relkind WHEN 'p' THEN 'ONLY ' END,
                        n.nspname, c.relname)))
       ) ORDER BY i.relname), '[]')
  FROM pg_index JOIN pg_class i ON i.oid = indexrelid
 WHERE indrelid = c.oid AND indisvalid
   AND NOT EXISTS (SELECT FROM pg_constraint
                    WHERE conrelid = c.oid AND conindid = indexrelid AND contype IN ('p', 'u', 'x'))"""
#: Extended statistics. ``rest``: the definition between its name and the table.
_STATISTICS = """
SELECT coalesce(json_agg(json_build_object('schema', nspname, 'name', stxname,
         'target', CASE WHEN stxstattarget >= 0 THEN stxstattarget END,
         'rest', left(substr(pg_get_statisticsobjdef(s.oid),
                             1 + length(format('CREATE STATISTICS %I.%I ', nspname, stxname))),
                      - length(format(' FROM %I.%I', n.nspname, c.relname)))) ORDER BY stxname), '[]')
  FROM pg_statistic_ext s JOIN pg_namespace ON pg_namespace.oid = stxnamespace WHERE stxrelid = c.oid"""
#: All partitions, also those of partitions. ``by``: how a partition is partitioned itself.
#: ``indexes``: their names, by the table's index. ``plain``: it has nothing of its own, and nothing else uses it.
_PARTITIONS = """
SELECT coalesce(json_agg(json_build_object('schema', own.nspname, 'name', p.relname,
         'text', format('%I.%I', own.nspname, p.relname), 'kind', p.relkind, 'persistence', p.relpersistence,
         'parent', json_build_array(above.nspname, parent.relname), 'bound', pg_get_expr(p.relpartbound, p.oid),
         'indexes', (SELECT coalesce(json_object_agg(top.relname, i.relname), json_build_object())
                       FROM pg_index x JOIN pg_class i ON i.oid = x.indexrelid, pg_partition_ancestors(i.oid) AS up
                       JOIN pg_index y ON y.indexrelid = up.relid JOIN pg_class top ON top.oid = up.relid
                      WHERE x.indrelid = p.oid AND y.indrelid = c.oid),
         'plain', p.relowner = c.relowner AND p.reloptions IS NULL AND p.relreplident = 'd' AND NOT p.relrowsecurity
            AND NOT EXISTS (SELECT FROM aclexplode(p.relacl) WHERE grantee <> p.relowner)
            AND NOT EXISTS (SELECT FROM pg_depend d
               WHERE refclassid = 'pg_class'::regclass AND refobjid = p.oid AND deptype IN ('a', 'n')
                 AND classid <> 'pg_attrdef'::regclass AND (classid, objid) NOT IN (
                   SELECT tableoid, oid FROM pg_class WHERE oid = objid AND relispartition
                   UNION ALL SELECT tableoid, oid FROM pg_trigger
                              WHERE oid = objid AND (tgisinternal OR tgparentid <> 0)
                   UNION ALL SELECT tableoid, oid FROM pg_constraint WHERE oid = objid AND coninhcount > 0)),
         'by', pg_get_partkeydef(p.oid)) ORDER BY level, p.relname), '[]')
  FROM pg_partition_tree(c.oid)
  JOIN pg_class p ON p.oid = relid JOIN pg_namespace own ON own.oid = p.relnamespace
  JOIN pg_class parent ON parent.oid = parentrelid JOIN pg_namespace above ON above.oid = parent.relnamespace
 WHERE level > 0"""
#: A key WITHOUT OVERLAPS (PostgreSQL 18) does not count: its operator also matches other rows.
_KEY = """
SELECT json_agg(json_build_array(attname, format('OPERATOR(%I.%s)', nspname, oprname)) ORDER BY place)
  FROM pg_index CROSS JOIN unnest(indkey::int2[], indclass::oid[]) WITH ORDINALITY AS u (number, class, place)
  JOIN pg_attribute ON attrelid = indrelid AND attnum = number JOIN pg_opclass q ON q.oid = class
  JOIN pg_amop ON amopfamily = opcfamily AND amopstrategy = 3 AND amoplefttype = opcintype AND amoprighttype = opcintype
  JOIN pg_operator o ON o.oid = amopopr JOIN pg_namespace ON pg_namespace.oid = oprnamespace
 WHERE indrelid = c.oid AND indisprimary AND NOT indisexclusion AND place <= indnkeyatts"""
#: ``grants``: for each one, the privilege and its role.
_SEQUENCES = """
SELECT coalesce(json_agg(json_build_object('schema', nspname, 'name', s.relname,
         'text', format('%I.%I', nspname, s.relname), 'column', attname, 'identity', deptype = 'i',
         'type', format_type(seqtypid, NULL), 'start', seqstart,
         'step', seqincrement, 'min', seqmin, 'max', seqmax, 'cache', seqcache, 'cycle', seqcycle,
         'last', pg_sequence_last_value(s.oid),
         'grants', (SELECT coalesce(json_agg(json_build_array(privilege_type, format('%s%s',
                             CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END,
                             CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END))), '[]')
                      FROM aclexplode(s.relacl) WHERE grantee <> s.relowner)
       ) ORDER BY s.relname), '[]')
  FROM pg_depend JOIN pg_sequence ON seqrelid = objid JOIN pg_class s ON s.oid = objid
  JOIN pg_namespace ON pg_namespace.oid = s.relnamespace
  JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
 WHERE classid = 'pg_class'::regclass AND refclassid = 'pg_class'::regclass AND refobjid = c.oid
   AND deptype IN ('a', 'i')"""
#: Sequences that give a column its numbers, although the table does not own them. They are not restored.
_BORROWED = """
SELECT coalesce(json_agg(json_build_object('text', s.oid::regclass, 'owner', pg_get_userbyid(s.relowner),
         'column', attname, 'step', seqincrement, 'last', pg_sequence_last_value(s.oid)) ORDER BY attnum), '[]')
  FROM pg_attrdef d JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
  JOIN pg_depend ON classid = d.tableoid AND objid = d.oid AND refclassid = 'pg_class'::regclass
  JOIN pg_sequence ON seqrelid = refobjid AND NOT seqcycle JOIN pg_class s ON s.oid = seqrelid
 WHERE adrelid = c.oid AND atttypid = ANY (ARRAY['int2', 'int4', 'int8', 'numeric']::regtype[])
   AND NOT EXISTS (SELECT FROM pg_depend own WHERE (own.classid, own.objid) = (s.tableoid, s.oid)
                      AND (own.refclassid, own.refobjid) = (c.tableoid, c.oid))"""
#: Functions, operators and types that PostgreSQL does not bring itself, and that the table's definition uses.
_CODE = """
SELECT coalesce(json_agg(DISTINCT pg_describe_object(refclassid, refobjid, 0)), '[]') FROM pg_depend
 WHERE refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass, 'pg_type'::regclass, 'pg_opclass'::regclass)
   AND deptype = 'n' AND (classid, objid) IN (
     SELECT 'pg_class'::regclass, c.oid
     UNION SELECT 'pg_class'::regclass, indexrelid FROM pg_index WHERE indrelid = c.oid
     UNION SELECT 'pg_attrdef'::regclass, oid FROM pg_attrdef WHERE adrelid = c.oid
     UNION SELECT 'pg_statistic_ext'::regclass, oid FROM pg_statistic_ext WHERE stxrelid = c.oid
     UNION SELECT 'pg_constraint'::regclass, oid FROM pg_constraint WHERE conrelid = c.oid)"""
#: The same for the triggers, policies and rules of the table and its partitions. The load does not need them.
_CALLED = """
SELECT coalesce(json_agg(DISTINCT pg_describe_object(used.refclassid, used.refobjid, 0)), '[]')
  FROM pg_depend own JOIN pg_depend used USING (classid, objid)
 WHERE classid IN ('pg_trigger'::regclass, 'pg_policy'::regclass, 'pg_rewrite'::regclass) AND own.deptype = 'a'
   AND own.refclassid = 'pg_class'::regclass
   AND own.refobjid IN (SELECT c.oid UNION SELECT relid::oid FROM pg_partition_tree(c.oid))
   AND used.refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass, 'pg_type'::regclass)"""
POLICY = """format('CREATE POLICY %I ON %s AS %s FOR %s TO %s%s%s', polname, polrelid::regclass,
           CASE WHEN polpermissive THEN 'PERMISSIVE' ELSE 'RESTRICTIVE' END,
           CASE polcmd WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' WHEN 'w' THEN 'UPDATE' WHEN 'd' THEN 'DELETE'
                       ELSE 'ALL' END,
           (SELECT string_agg(CASE role WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(role)) END, ', ')
              FROM unnest(polroles) AS role),
           ' USING (' || pg_get_expr(polqual, polrelid) || ')',
           ' WITH CHECK (' || pg_get_expr(polwithcheck, polrelid) || ')')"""
#: SQL that gives a table with the same name the same privileges, triggers, policies and comments. Before each
#: statement: the column, index, constraint, sequence or statistics that it needs, or null.
ATTACHED = f"""
SELECT coalesce(json_agg(json_build_array(needs, sql) ORDER BY place, sql), '[]') FROM (
  SELECT 1 AS place, col::text AS needs,
         format('GRANT %s%s ON TABLE %I.%I TO %s%s', privilege_type, ' (' || quote_ident(col) || ')',
           n.nspname, c.relname,
           CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END,
           CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) AS sql
    FROM (SELECT NULL AS col, x.* FROM aclexplode(c.relacl) x
          UNION ALL
          SELECT attname, x.* FROM pg_attribute, aclexplode(attacl) x WHERE attrelid = c.oid) g
   WHERE grantee <> c.relowner
  UNION ALL
  SELECT 1, NULL, format('REVOKE %s ON TABLE %I.%I FROM %I', privilege_type, n.nspname, c.relname, c_owner.rolname)
    FROM (SELECT privilege_type FROM aclexplode(acldefault('r', c.relowner))
          EXCEPT SELECT privilege_type FROM aclexplode(c.relacl) WHERE grantee = c.relowner) AS revoked
   WHERE c.relacl IS NOT NULL
  UNION ALL
  SELECT 2, NULL, pg_get_triggerdef(oid)
    FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal AND tgparentid = 0
  UNION ALL
  SELECT 3, NULL, format('ALTER TABLE %I.%I %s TRIGGER %I', n.nspname, c.relname,
                   CASE tgenabled WHEN 'D' THEN 'DISABLE' WHEN 'R' THEN 'ENABLE REPLICA' ELSE 'ENABLE ALWAYS' END,
                   tgname)
    FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal AND tgenabled <> 'O'
  UNION ALL
  SELECT 4, NULL, {POLICY}
    FROM pg_policy WHERE polrelid = c.oid
  UNION ALL
  SELECT 5, NULL, format('ALTER TABLE %I.%I %s', n.nspname, c.relname, what)
    FROM unnest(ARRAY[CASE WHEN c.relrowsecurity THEN 'ENABLE ROW LEVEL SECURITY' END,
                      CASE WHEN c.relforcerowsecurity THEN 'FORCE ROW LEVEL SECURITY' END,
                      'REPLICA IDENTITY ' || CASE c.relreplident WHEN 'f' THEN 'FULL' WHEN 'n' THEN 'NOTHING' END,
                      'OF ' || nullif(c.reloftype, 0)::regtype]) AS what
   WHERE what IS NOT NULL AND c.relkind IN ('r', 'p')
  UNION ALL
  SELECT 5, i.relname, format('ALTER TABLE %I.%I %s %I', n.nspname, c.relname, what, i.relname)
    FROM pg_index JOIN pg_class i ON i.oid = indexrelid,
         unnest(ARRAY[CASE WHEN indisreplident THEN 'REPLICA IDENTITY USING INDEX' END,
                      CASE WHEN indisclustered THEN 'CLUSTER ON' END]) AS what
   WHERE indrelid = c.oid AND what IS NOT NULL
  UNION ALL
  SELECT 6, i.relname,
         format('ALTER INDEX %I.%I ALTER %s SET STATISTICS %s', n.nspname, i.relname, attnum, attstattarget)
    FROM pg_index JOIN pg_class i ON i.oid = indexrelid JOIN pg_attribute ON attrelid = indexrelid
   WHERE indrelid = c.oid AND attstattarget >= 0
  UNION ALL
  SELECT 7, CASE WHEN named.type NOT IN ('table', 'trigger', 'policy') THEN object_names[cardinality(object_names)] END,
         format('%s ON %s %s IS %L', what,
           CASE WHEN named.type ~ ' column$' THEN 'COLUMN' WHEN named.type = 'table constraint' THEN 'CONSTRAINT'
                WHEN named.type = 'statistics object' THEN 'STATISTICS' ELSE upper(named.type) END, identity, text)
    FROM (SELECT classoid, objoid, objsubid, 'COMMENT' AS what, description AS text FROM pg_description
          UNION ALL
          SELECT classoid, objoid, objsubid, format('SECURITY LABEL FOR %I', provider), label FROM pg_seclabel) AS told,
         pg_identify_object(classoid, objoid, objsubid),
         pg_identify_object_as_address(classoid, objoid, objsubid) AS named
   WHERE (classoid, objoid) IN (
     SELECT 'pg_class'::regclass, c.oid
     UNION SELECT 'pg_class'::regclass, indexrelid FROM pg_index WHERE indrelid = c.oid
     UNION SELECT classid, objid FROM pg_depend
            WHERE refclassid = 'pg_class'::regclass AND refobjid = c.oid AND deptype IN ('a', 'i'))) AS statements"""
#: SQL that moves the table and its indexes to their tablespaces.
_MOVED = """
SELECT coalesce(json_agg(format('ALTER %s %I.%I SET TABLESPACE %I',
                                CASE r.oid WHEN c.oid THEN 'TABLE' ELSE 'INDEX' END, n.nspname, r.relname, spcname)
                         ORDER BY r.oid <> c.oid, r.relname), '[]')
  FROM pg_class r JOIN pg_tablespace s ON s.oid = r.reltablespace
 WHERE r.oid = c.oid OR r.oid IN (SELECT indexrelid FROM pg_index WHERE indrelid = c.oid)"""
_REFERENCED_BY = """
SELECT coalesce(json_agg(json_build_object('text', format('%I.%I', nspname, o.relname), 'by', pg_get_partkeydef(o.oid),
         'name', conname, 'definition', pg_get_constraintdef(k.oid))), '[]')
  FROM pg_constraint k JOIN pg_class o ON o.oid = conrelid JOIN pg_namespace ON pg_namespace.oid = o.relnamespace
 WHERE confrelid = c.oid AND conrelid <> c.oid AND contype = 'f' AND conparentid = 0"""
#: Objects that would stay with the old table if another one took its name.
_DEPENDENTS = """
SELECT coalesce(json_agg(DISTINCT told), '[]') FROM (
  SELECT CASE WHEN ev_class = c.oid THEN format('rule %s', rulename)
              ELSE format('view %s.%s', nspname, v.relname) END AS told
    FROM pg_depend JOIN pg_rewrite w ON w.oid = objid JOIN pg_class v ON v.oid = ev_class
    JOIN pg_namespace ON pg_namespace.oid = v.relnamespace
   WHERE classid = 'pg_rewrite'::regclass AND refclassid = 'pg_class'::regclass AND refobjid = c.oid
  UNION ALL SELECT pg_describe_object(classid, objid, 0) FROM pg_depend
   WHERE refclassid = 'pg_class'::regclass AND refobjid = c.oid
     AND (classid = 'pg_proc'::regclass
          OR classid = 'pg_policy'::regclass AND objid NOT IN (SELECT oid FROM pg_policy WHERE polrelid = c.oid))
  UNION ALL SELECT pg_describe_object(classid, objid, 0) FROM pg_depend JOIN pg_type y ON y.oid = refobjid
   WHERE refclassid = 'pg_type'::regclass AND deptype = 'n' AND c.reltype IN (y.oid, y.typelem)
  UNION ALL SELECT pg_describe_object(refclassid, refobjid, 0) FROM pg_depend
   WHERE classid = 'pg_class'::regclass AND objid = c.oid AND refclassid = 'pg_extension'::regclass
  UNION ALL SELECT format('publication %s', pubname)
    FROM pg_publication_tables WHERE schemaname = n.nspname AND tablename = c.relname
  UNION ALL SELECT format('subscription %s', subname)
    FROM pg_subscription_rel JOIN pg_subscription s ON s.oid = srsubid
   WHERE srrelid IN (SELECT c.oid UNION SELECT relid::oid FROM pg_partition_tree(c.oid))
  UNION ALL SELECT pg_describe_object(used.classid, used.objid, 0)
    FROM pg_depend own JOIN pg_sequence ON own.classid = 'pg_class'::regclass AND seqrelid = own.objid
    JOIN pg_depend used ON used.refclassid = own.classid AND used.refobjid = seqrelid
    JOIN pg_attrdef d ON used.classid = d.tableoid AND used.objid = d.oid
   WHERE own.refclassid = 'pg_class'::regclass AND own.refobjid = c.oid AND adrelid <> c.oid
     AND adrelid NOT IN (SELECT relid FROM pg_partition_tree(c.oid))) AS objects"""
#: The table's parents, and the tables that inherit from it. ``bound``: the rows that it holds as a partition.
_FAMILY = """
SELECT coalesce(json_agg(json_build_object('parent', inhparent::regclass, 'child', inhrelid::regclass,
         'bound', pg_get_expr(c.relpartbound, c.oid)) ORDER BY inhrelid, inhseqno), '[]')
  FROM pg_inherits WHERE inhrelid = c.oid OR inhparent = c.oid AND c.relkind <> 'p'"""
#: The tables that inherit from it directly.
_HEIRS = """
SELECT coalesce(json_agg(json_build_object('schema', nspname, 'name', h.relname, 'text', h.oid::regclass,
         'kind', h.relkind, 'persistence', h.relpersistence, 'bytes', pg_total_relation_size(h.oid)
       ) ORDER BY h.oid), '[]')
  FROM pg_inherits JOIN pg_class h ON h.oid = inhrelid JOIN pg_namespace ON pg_namespace.oid = h.relnamespace
 WHERE inhparent = c.oid AND c.relkind = 'r' AND h.relpersistence <> 't'"""
DEFINITION = f"""
SELECT json_build_object('schema', n.nspname, 'name', c.relname, 'text', format('%I.%I', n.nspname, c.relname),
  'kind', c.relkind, 'persistence', c.relpersistence, 'comment', obj_description(c.oid, 'pg_class'),
  'owner', c_owner.rolname, 'owner_has_policies', c.relrowsecurity AND c.relforcerowsecurity,
  'bytes', (SELECT coalesce(sum(pg_total_relation_size(relid)), pg_total_relation_size(c.oid))
              FROM pg_partition_tree(c.oid)),
  'access', (SELECT amname FROM pg_am WHERE pg_am.oid = c.relam),
  'options', c.reloptions || (SELECT array_agg('toast.' || option) FROM pg_class x, unnest(x.reloptions) AS option
                               WHERE x.oid = c.reltoastrelid),
  'encoding', (SELECT pg_encoding_to_char(encoding) FROM pg_database WHERE datname = current_database()),
  'oid', c.oid::bigint, 'created_by', ({_CREATED_BY}),
  'column_names', (SELECT json_object_agg(attnum, attname) FROM pg_attribute
                    WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
  'timescale', ({TIMESCALE}),
  'heirs', ({_HEIRS}),
  'by', pg_get_partkeydef(c.oid),
  'partitions', ({_PARTITIONS}),
  'columns', ({_COLUMNS}),
  'constraints', ({_CONSTRAINTS}),
  'indexes', ({_INDEXES}),
  'key', ({_KEY}),
  'sequences', ({_SEQUENCES}),
  'borrowed', ({_BORROWED}),
  'statistics', ({_STATISTICS}),
  'code', ({_CODE}),
  'called', ({_CALLED}),
  'attached', ({ATTACHED}),
  'family', ({_FAMILY}),
  'moved', ({_MOVED}),
  'referenced', EXISTS (SELECT FROM pg_constraint WHERE conrelid <> c.oid
     AND confrelid IN (SELECT c.oid UNION SELECT relid::oid FROM pg_partition_tree(c.oid))),
  'referenced_by', ({_REFERENCED_BY}),
  'dependents', ({_DEPENDENTS}))
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_roles c_owner ON c_owner.oid = c.relowner
 WHERE n.nspname = {{schema}} AND c.relname = {{name}};
"""


def databases(server: LocalServer) -> list[str]:
    """The databases that accept connections."""
    found: list[str] = json.loads(server.value(DATABASES))
    return found


def tables(server: LocalServer, database: str) -> list[str]:
    """All tables of a database, as ``schema.table`` without quotes."""
    found: list[str] = ask(server, database, TABLES)
    return found


def schemas(server: LocalServer, database: str) -> list[str]:
    found: list[str] = ask(server, database, SCHEMAS)
    return found


def expanded(server: LocalServer, asked: t.Sequence[Table]) -> list[Table]:
    """The tables that hold the rows under these names on this server: those of each ``*``, and those that inherit."""
    database = asked[0].database
    links = [(Table(database, *link[:2]), Table(database, *link[2:])) for link in ask(server, database, CHILDREN)]
    whole = _hypertables(server, database) if links and ask(server, database, TIMESCALE) else {}
    chunks = {child for parent, child in links if (parent.schema, parent.name) in whole}
    found: list[Table] = []
    for one in asked:
        names = [] if one.name else ask(server, database, ALL.format(schema=literal(one.schema)))
        found += [one] if one.name else [table for name in names if (table := Table(database, *name)) not in chunks]
    return with_heirs(found, [link for link in links if link[1] not in chunks])


def named(server: LocalServer, database: str, table: t.Mapping[str, t.Any]) -> Table | None:
    """The name that a table of another time has on this server. ``table``: its ``oid`` and ``created_by``."""
    name = ask(server, database, NAMED.format(oid=int(table["oid"]), created_by=int(table["created_by"])))
    return Table(database, *name) if name else None


def numbers(server: LocalServer, asked: t.Sequence[Table]) -> dict[str, t.Any]:
    """The numbers by which WAL names the tables and their partitions: ``database``, ``oids`` and ``files``."""
    names = listed((one.schema, one.name) for one in expanded(server, asked))
    found: dict[str, t.Any] = ask(server, asked[0].database, NUMBERS.format(names=names))
    return found


def read(server: LocalServer, database: str, schema: str, name: str) -> Definition | None:
    """The definition of a table; None if nothing has this name.

    The children of a hypertable of TimescaleDB are its ``chunks``, and no tables of their own. ``hypertable``: its id.

    :raises UnknownError: the database cannot be read.
    """
    found: Definition | None = ask(server, database, DEFINITION.format(schema=literal(schema), name=literal(name)))
    if found is None:
        return None
    hypertable = _hypertables(server, database).get((schema, name)) if found["timescale"] else None
    if hypertable is None:
        return {**found, "hypertable": None, "chunks": []}
    return {
        **found, "hypertable": hypertable, "chunks": found["heirs"], "heirs": [], "family": [],
        "bytes": found["bytes"] + sum(one["bytes"] for one in found["heirs"]),
        # In an ordinary table, this trigger would refuse every row.
        "attached": [one for one in found["attached"] if not one[1].startswith("CREATE TRIGGER ts_insert_blocker ")],
    }  # fmt: skip


def _hypertables(server: LocalServer, database: str) -> dict[tuple[str, str], str]:
    rows = timescale(server, database, "hypertable (id, schema_name, table_name)")
    return {(schema, name): number for number, schema, name in rows}


def timescale(server: LocalServer, database: str, columns: str) -> list[list[str]]:
    """Columns of one of TimescaleDB's catalogs. COPY calls no code, and works without TimescaleDB's library."""
    said = _said(server, database, f"COPY _timescaledb_catalog.{columns} TO STDOUT (FORMAT csv);", SECONDS)
    return list(csv.reader(said.splitlines(keepends=True)))


def owner(
    server: LocalServer, database: str, schema: str, name: str, search_path: t.Sequence[str] = ()
) -> dict[str, t.Any] | None:
    """What the role ``name`` may do in the schema; None if one of them is missing."""
    query = OWNER.format(owner=literal(name), schema=literal(schema), schemas=listed(search_path))
    found: dict[str, t.Any] | None = ask(server, database, query)
    return found


def listed(values: t.Iterable[t.Any]) -> str:
    """The values as a JSON array in SQL."""
    return literal(json.dumps(list(values), ensure_ascii=False))


def ask(server: LocalServer, database: str, query: str, timeout: float = SECONDS) -> t.Any:
    """The answer of a query that returns JSON."""
    said = _said(server, database, query, timeout)
    return json.loads(said) if said.strip() else None


def _said(server: LocalServer, database: str, query: str, timeout: float) -> str:
    done = server.reader().script(database, query, timeout=timeout)
    if done.rc != 0 or done.stderr.strip():
        raise UnknownError(
            f"database {database} cannot be read: {done.stderr.strip()[-500:]}",
            next_playbook="site",
        )
    return done.stdout
