import * as v from 'valibot';
import type { Watched } from './protocol.ts';

const text = v.pipe(
  v.string(),
  v.transform((whole) => whole.slice(0, 300)),
);

const watchedSchema = v.object({
  calls: v.number(),
  changed: v.nullable(
    v.object({
      call: v.number(),
      callee: text,
      argument: v.number(),
      path: text,
      how: v.picklist(['ordered', 'added', 'removed', 'set', 'deleted']),
      isChecked: v.boolean(),
    }),
  ),
  errors: v.pipe(
    v.array(
      v.object({
        call: v.number(),
        callee: text,
        how: v.picklist(['threw', 'returned']),
        name: v.nullable(text),
        isOfKit: v.boolean(),
        message: text,
        code: v.nullable(text),
      }),
    ),
    v.maxLength(1000),
  ),
});

/** What a box says that it has watched, which is the box's word; undefined if it is not of that form. */
export function readWatched(said: unknown): Watched | undefined {
  const read = v.safeParse(watchedSchema, said);
  return read.success ? read.output : undefined;
}
