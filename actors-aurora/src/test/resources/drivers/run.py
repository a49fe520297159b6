"""Runs DifferentialTest's steps. Arguments: driver, URL, file of steps. Prints a line for each."""
import asyncio
import contextlib
import datetime
import decimal
import importlib
import json
import re
import sys
import uuid

KINDS = {
    "NULL": lambda _: None,
    "INTEGER": int,
    "REAL": float,
    "DECIMAL": decimal.Decimal,
    "TEXT": str,
    "BYTES": bytes.fromhex,
    "BOOLEAN": lambda text: text == "true",
    "DATE": datetime.date.fromisoformat,
    "TIME": datetime.time.fromisoformat,
    "INSTANT": lambda text: datetime.datetime.fromisoformat(text.replace("Z", "+00:00")),
    "LOCAL": datetime.datetime.fromisoformat,
    "UUID": uuid.UUID,
}


# asyncpg declares no types, and sends only a value of the type that it was told. So a program casts
# a parameter that would be text, and parses a string for a date.
CASTS = {bool: "boolean", int: "bigint", float: "float8", bytes: "bytea", datetime.datetime: "timestamptz"}
PARSERS = {"date": KINDS["DATE"], "timestamptz": KINDS["INSTANT"], "bytea": str.encode}


def tagged(value):
    if value is None:
        return "null"
    if isinstance(value, (bytes, memoryview)):
        return "bytes " + value.hex()
    if isinstance(value, (int, float, decimal.Decimal)):
        return f"number {value + 0}"
    return f"text {value}"


def answer(rows, count, types):
    values = [tagged(value) for row in rows for value in row]
    print(json.dumps({"values": values, "count": count, "types": types}))


def refuse(error):
    state = getattr(error, "sqlstate", None) or getattr(error, "pgcode", None)
    print(json.dumps({"state": state or "client", "message": str(error)}))


def has_transactions(steps):
    return any(sql == "BEGIN" for sql, _ in steps)


def with_psycopg(module, url, steps):
    connection = module.connect(url)
    connection.autocommit = has_transactions(steps)
    for sql, arguments in steps:
        cursor = connection.cursor()
        try:
            named = {str(i + 1): value for i, value in enumerate(arguments)}
            cursor.execute(re.sub(r"\$(\d+)", r"%(\1)s", sql.replace("%", "%%")), named)
            types = [column.type_code for column in cursor.description or []]
            answer(cursor.fetchall() if types else [], max(cursor.rowcount, 0), types)
            if not connection.autocommit:
                connection.commit()
        except module.Error as error:
            refuse(error)
            if not connection.autocommit:
                connection.rollback()
    connection.close()


async def adapted(connection, sql, arguments):
    told = (await connection.prepare(sql)).get_parameters()
    values = list(arguments)
    for i, value in enumerate(arguments):
        if told[i].name == "text" and type(value) in CASTS:
            sql = re.sub(rf"\${i + 1}\b", rf"+\g<0>::{CASTS[type(value)]}", sql)
        elif told[i].name in PARSERS and isinstance(value, str):
            values[i] = PARSERS[told[i].name](value)
    return sql, values


async def with_asyncpg(module, url, steps):
    async with module.create_pool(url) as pool, pool.acquire() as own:
        for sql, arguments in steps:
            async with contextlib.nullcontext(own) if has_transactions(steps) else pool.acquire() as connection:
                try:
                    if arguments and has_transactions(steps):
                        sql, arguments = await adapted(connection, sql, arguments)
                    statement = await connection.prepare(sql)
                    rows = await statement.fetch(*arguments)
                    count = statement.get_statusmsg().split()[-1]
                    types = [column.type.oid for column in statement.get_attributes()]
                    answer(rows, int(count) if count.isdigit() else len(rows), types)
                except (module.PostgresError, module.InterfaceError) as error:
                    refuse(error)


def main(driver, url, path):
    with open(path, encoding="utf-8") as file:
        steps = [
            (step["sql"], [KINDS[it["kind"]](it["text"]) for it in step["arguments"]])
            for step in json.load(file)
        ]
    module = importlib.import_module(driver)
    if driver == "psycopg2":
        importlib.import_module("psycopg2.extras").register_uuid()
    if driver == "asyncpg":
        asyncio.run(with_asyncpg(module, url, steps))
    else:
        with_psycopg(module, url, steps)


main(*sys.argv[1:])
