import * as v from 'valibot';
import { unreadableDataError } from '../inputs/common/stored-json.ts';
import { type Database, sanitizeValue } from './database.ts';
import { type Fact, type FactName, factSchemas } from './fact-schemas.ts';
import { type FactSource, factMigrations } from './migration/migrate-facts.ts';
import { parseLearnerRow } from './parse-rows.ts';

/** The one fact that's stored as plain text instead of JSON. */
const plainTextFact = 'groups';

/**
 * Reads and writes a class's class-wide values, in either database. Whichever version of the course
 * stored a value, `get` returns it validated and in today's form.
 *
 * Values are migrated as they're read, and never written back for that reason alone. A migration
 * therefore can't be interrupted.
 */
export class Facts {
  readonly #database: Database;
  /** Every gradebook needs several facts, and they only change when the class is graded. */
  readonly #cache = new Map<FactName, { readonly text: string; readonly value: unknown }>();

  constructor(database: Database) {
    this.#database = database;
  }

  /** Throws ClassInputError if the value is damaged, or from a newer version of the course. */
  async get<Name extends FactName>(name: Name): Promise<Fact<Name>> {
    const row = await this.#database.get('select value from facts where name = ?', name);
    const text = (row?.value ?? '') as string;
    const cached = this.#cache.get(name);
    if (cached?.text === text) return cached.value as Fact<Name>;
    try {
      const stored = text && name !== plainTextFact ? JSON.parse(text) : text || undefined;
      const migrate = factMigrations[name];
      const current = migrate ? await migrate(stored as never, this.#source) : stored;
      const value = v.parse(factSchemas[name], current);
      // A migrated value also depends on the rest of the class.
      if (text && current === stored) this.#cache.set(name, { text, value });
      return value;
    } catch (error) {
      // A migration throws TypeError for a value whose shape it doesn't expect.
      const isInvalid =
        v.isValiError(error) || error instanceof SyntaxError || error instanceof TypeError;
      throw isInvalid ? unreadableDataError(name, error) : error;
    }
  }

  /** Stores the fields that the fact's schema names, and no others. */
  async set<Name extends FactName>(name: Name, value: Fact<Name>): Promise<void> {
    const valid = v.parse(factSchemas[name], value);
    // A student's id must be spelled the same here as in the other tables.
    const text =
      name === plainTextFact ? valid : JSON.stringify(valid, (_, one) => sanitizeValue(one));
    const sql =
      'insert into facts values (?, ?) on conflict (name) do update set value = excluded.value';
    await this.#database.run(sql, name, text ?? '');
  }

  get #source(): FactSource {
    return {
      get: (name) => this.get(name),
      learners: async () =>
        (await this.#database.all('select * from learners order by place')).map(parseLearnerRow),
    };
  }
}
