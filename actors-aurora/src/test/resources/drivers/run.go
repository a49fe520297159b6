// Runs DifferentialTest's steps. Arguments: driver, URL, file of steps. Prints a line for each.
package main

import (
	"database/sql"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	_ "github.com/jackc/pgx/v4/stdlib"
	_ "github.com/lib/pq"
)

type step struct {
	Sql       string
	Arguments []struct{ Kind, Text string }
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func value(kind, text string) any {
	switch kind {
	case "NULL":
		return nil
	case "INTEGER":
		return must(strconv.ParseInt(text, 10, 64))
	case "REAL":
		return must(strconv.ParseFloat(text, 64))
	case "BOOLEAN":
		return text == "true"
	case "BYTES":
		return must(hex.DecodeString(text))
	case "INSTANT":
		return must(time.Parse(time.RFC3339, text)).Local()
	}
	return text
}

func tagged(value any) string {
	switch it := value.(type) {
	case nil:
		return "null"
	case []byte:
		return "text " + string(it)
	case time.Time:
		return "time " + it.UTC().Format(time.RFC3339)
	}
	return fmt.Sprint("text ", value)
}

func run(db *sql.DB, it step) ([]string, error) {
	var sent []any
	for _, argument := range it.Arguments {
		sent = append(sent, value(argument.Kind, argument.Text))
	}
	rows, err := db.Query(it.Sql, sent...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var values []string
	for rows.Next() {
		row := make([]any, len(must(rows.Columns())))
		targets := make([]any, len(row))
		for i := range row {
			targets[i] = &row[i]
		}
		if err := rows.Scan(targets...); err != nil {
			return nil, err
		}
		for _, field := range row {
			values = append(values, tagged(field))
		}
	}
	return values, rows.Err()
}

func main() {
	db := must(sql.Open(strings.Replace(os.Args[1], "lib/pq", "postgres", 1), os.Args[2]+"?sslmode=disable"))
	db.SetMaxOpenConns(1)
	var steps []step
	must(0, json.Unmarshal(must(os.ReadFile(os.Args[3])), &steps))
	for _, it := range steps {
		values, err := run(db, it)
		answer := map[string]any{"values": values}
		if err != nil {
			answer = map[string]any{"state": "error", "message": err.Error()}
		}
		must(0, json.NewEncoder(os.Stdout).Encode(answer))
	}
}
