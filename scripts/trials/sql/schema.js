// Drizzle's tables. With SECOND set, they are those after a change of the schema.
import { relations } from 'drizzle-orm';
import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';

export const authors = sqliteTable('authors', {
  id: integer().primaryKey({ autoIncrement: true }),
  // SQLite cannot add NOT NULL to a column, so that migration copies the table.
  name: process.env.SECOND ? text().notNull().unique() : text().unique(),
});
export const books = sqliteTable('books', {
  id: integer().primaryKey(),
  author: integer().references(() => authors.id, { onDelete: 'cascade' }),
  title: text(),
  ...(process.env.SECOND ? { tags: text({ mode: 'json' }) } : {}),
});
export const ofAuthors = relations(authors, ({ many }) => ({ books: many(books) }));
export const ofBooks = relations(books, ({ one }) => ({
  by: one(authors, { fields: [books.author], references: [authors.id] }),
}));
