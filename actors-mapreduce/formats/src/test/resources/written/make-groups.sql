-- For DuckDB, in this folder: four row groups, with values that rise.
copy (
  select (i - 5)::integer "Small Number",
    (2147483643 + i)::uinteger unsigned,
    case when i > 4 then i end gaps,
    ((i - 5) * 0.75)::decimal(12, 2) "money",
    ((i - 5) * 0.75)::decimal(30, 2) wide,
    case when i = 1 then 'nan' else (i - 5) / 2 end::double "double",
    chr((100 + 20 * i)::integer) word,
    (10 + i) || repeat('x', 300) "text",
    date '2026-12-01' + i::integer "day",
    timestamp '2026-10-24 23:30' + to_minutes(20 * i) "local"
  from (select range // 512 i from range(8192))
) to 'duckdb-groups.parquet' (row_group_size 2048);
