# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's application: FraiseQL's GraphQL server with orders. It creates its tables when it starts.

uvicorn orders:app --port 8080
"""

from __future__ import annotations

import asyncio
import os
import signal
import typing as t
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import fraiseql
import httpx
from fastapi import FastAPI, Response
from fraiseql.fastapi import FraiseQLConfig, create_fraiseql_app
from fraiseql.fastapi.app import create_db_pool
from fraiseql.fastapi.dependencies import get_db_pool, set_db_pool
from fraiseql.graphql.passthrough_context import PassthroughExecutionContext
from graphql import GraphQLResolveInfo
from openfeature.contrib.tools.flagd.core import FlagdCore

#: Two servers may start at the same time, so one of them waits for the lock.
SCHEMA = """
SELECT pg_advisory_xact_lock(8080);
CREATE TABLE IF NOT EXISTS orders (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, article text NOT NULL, amount integer NOT NULL CHECK (amount > 0)
);
CREATE OR REPLACE VIEW v_order AS
SELECT id, jsonb_build_object('id', id, 'article', article, 'amount', amount) AS data FROM orders ORDER BY id DESC;
"""
config = FraiseQLConfig(
    database_url=os.environ["DATABASE_URL"], environment="production", auth_enabled=False, query_timeout=5
)
flags = FlagdCore()
rates = httpx.AsyncClient(timeout=2, trust_env=False)
#: The only feature flag, and the exchange rate while this flag is off.
LIVE_RATE, FIXED_RATE = "live_rate", 1.0


def execute_field(context: t.Any, parent: t.Any, *more: t.Any) -> t.Any:
    """FraiseQL 0.5.3 wraps a resolver again for each request. After 1000 requests, all end with a RecursionError."""
    resolvers = [(field, field.resolve) for field in parent.fields.values()]
    try:
        return wrap_and_execute(context, parent, *more)
    finally:
        for field, resolve in resolvers:
            field.resolve = resolve


wrap_and_execute, PassthroughExecutionContext.execute_field = PassthroughExecutionContext.execute_field, execute_field


def load_flags() -> None:
    flags.set_flags(Path(os.environ["FLAGS_FILE"]).read_text(encoding="utf-8"))


@fraiseql.type(sql_source="v_order")
class Order:
    id: int
    article: str
    amount: int


@fraiseql.query
async def orders(info: GraphQLResolveInfo, limit: int = 10) -> list[Order]:
    return await info.context["db"].find("v_order", limit=limit)


@fraiseql.query
async def rate(info: GraphQLResolveInfo) -> float:
    """The exchange rate, from an external service. Drills measure this query, so it also needs the database."""
    # FraiseQL drops other fields beside orders, so one request cannot ask for both.
    await info.context["db"].find("v_order", limit=1)
    if not flags.resolve_boolean_value(LIVE_RATE, False).value:
        return FIXED_RATE
    return float((await rates.get(os.environ["RATE_URL"])).text)


@fraiseql.mutation
async def create_order(info: GraphQLResolveInfo, article: str, amount: int) -> Order:
    async with info.context["db"].get_pool().connection() as connection:
        made = await connection.execute(
            "INSERT INTO orders (article, amount) VALUES (%s, %s) RETURNING id", (article, amount)
        )
        [number] = await made.fetchone()
    return Order(id=number, article=article, amount=amount)


@asynccontextmanager
async def started(_app: FastAPI) -> AsyncIterator[None]:
    load_flags()
    asyncio.get_running_loop().add_signal_handler(signal.SIGHUP, load_flags)
    # FraiseQL's own pool prepares statements, but with PgBouncer the next transaction may run in another session.
    await get_db_pool().close()
    set_db_pool(await create_db_pool(config.database_url, kwargs={"prepare_threshold": None}, max_size=10, timeout=5))
    async with get_db_pool().connection() as connection:
        await connection.execute(SCHEMA)
    yield


app = create_fraiseql_app(
    types=[Order], queries=[orders, rate], mutations=[create_order], config=config, lifespan=started
)


@app.get("/ready")
async def ready() -> Response:
    """Answer with status 200 while the database can be read. /health only says that the server runs."""
    async with get_db_pool().connection() as connection:
        await connection.execute("SELECT FROM v_order LIMIT 1")
    return Response()


@app.post("/ofrep/v1/evaluate/flags")
async def used_flags() -> dict[str, t.Any]:
    """The value that this process uses. It is the same for all users."""
    found = flags.resolve_boolean_value(LIVE_RATE, False)
    return {"flags": [{"key": LIVE_RATE, "value": found.value, "reason": found.reason}]}
