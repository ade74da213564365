import * as v from 'valibot';
import type { WatchReport } from './protocol.ts';

const truncatedString = v.pipe(
  v.string(),
  v.transform((value) => value.slice(0, 300)),
);

const watchReportSchema = v.object({
  calls: v.number(),
  changed: v.nullable(
    v.object({
      call: v.number(),
      callee: truncatedString,
      argument: v.number(),
      path: truncatedString,
      how: v.picklist(['ordered', 'added', 'removed', 'set', 'deleted']),
      isChecked: v.boolean(),
    }),
  ),
  errors: v.pipe(
    v.array(
      v.object({
        call: v.number(),
        callee: truncatedString,
        how: v.picklist(['threw', 'returned']),
        name: v.nullable(truncatedString),
        isOfKit: v.boolean(),
        message: truncatedString,
        code: v.nullable(truncatedString),
      }),
    ),
    v.maxLength(1000),
  ),
});

/** Validates an untrusted watch report from the sandbox. Returns undefined if it's malformed. */
export function parseWatchReport(input: unknown): WatchReport | undefined {
  const result = v.safeParse(watchReportSchema, input);
  return result.success ? result.output : undefined;
}
