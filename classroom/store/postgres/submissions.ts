import type { SharedSubmissions } from '../class-store.ts';
import type { Database } from '../database.ts';

/** Stores a class's packed submissions in its database. */
export class DatabaseSubmissions implements SharedSubmissions {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  async listMissing(trees: readonly string[]): Promise<string[]> {
    const sql = `select tree from unnest(?::text[]) as wanted (tree)
      where not exists (select 1 from submissions where submissions.tree = wanted.tree)`;
    return (await this.#database.all(sql, trees)).map(({ tree }) => tree as string);
  }

  async put(tree: string, packed: Uint8Array): Promise<void> {
    const sql = 'insert into submissions values (?, ?) on conflict do nothing';
    await this.#database.run(sql, tree, packed);
  }

  async get(tree: string): Promise<Uint8Array | undefined> {
    const row = await this.#database.get('select files from submissions where tree = ?', tree);
    return row?.files as Uint8Array | undefined;
  }
}
