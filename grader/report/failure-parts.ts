import { t } from '../../text/messages.ts';
import type { TestResult } from '../verdict/record.ts';
import { getGroupRules, type Rule } from './brief-rules.ts';
import { listCitedRules, stripRulesFromName, stripRulesFromNote } from './cited-rules.ts';
import { rankRules } from './rank-rules.ts';

/** A failed test's name and message, split into parts that can be laid out separately. */
export interface FailureParts {
  /** The test's name without its rule numbers. */
  readonly name: string;
  /** A mistake that the grader diagnosed by itself. */
  readonly cause: string;
  /**
   * The rules that the test mentions, or else those of its group. Empty if there is a `cause`,
   * because the file may follow all of them.
   */
  readonly rules: readonly Rule[];
  /** The rules worth quoting, most relevant first. */
  readonly mostRelevant: readonly Rule[];
  /** The suite's note about this case. */
  readonly note: string;
  /** The random input that exposes the mistake. */
  readonly input: string;
}

/** The engine puts a diagnosed cause on the first line of a message. */
const causePattern =
  /^(?:Your file remembers|Your code (?:returned|gave) a Promise|Your code .*, but here it must throw|`[^`]+` (?:changed its argument|threw |returned an error)).*/;
const randomInputPattern = /^Found with random input\./m;

/**
 * Splits a failure into its parts. If there are no rules, the name and the note keep their rule
 * numbers. The verdict's other `tests` help to tell which rule was broken.
 */
export function splitFailure(
  test: TestResult,
  allRules: readonly Rule[],
  tests: readonly TestResult[] = [],
): FailureParts {
  const cause = causePattern.exec(test.message)?.[0] ?? '';
  const rest = test.message.slice(cause.length).trim();
  const end = randomInputPattern.exec(rest)?.index ?? rest.length;
  const note = translateThrown(rest.slice(0, end).trim());
  const input = rest.slice(end);
  if (allRules.length === 0)
    return { name: test.name, cause, rules: [], mostRelevant: [], note, input };
  const mentioned = cause ? [] : findRules(test, allRules);
  return {
    name: stripRulesFromName(test.name),
    cause,
    rules: allRules.filter((rule) => mentioned.includes(rule)),
    mostRelevant:
      test.trap?.isAsync || test.status === 'timed-out' ? [] : rankRules(test, mentioned, tests),
    note: stripRulesFromNote(note),
    input,
  };
}

/** Records are always in English, so the grader's most common note is translated for display. */
function translateThrown(note: string): string {
  return note.replace(/^Your code threw (.+)/, (_, error: string) =>
    t('Your code threw {error}', { error }),
  );
}

/** Returns the rules that a failure cites, or else those of its group. */
function findRules(test: TestResult, allRules: readonly Rule[]): Rule[] {
  const rules = listCitedRules(test).flatMap((cited) =>
    allRules.filter(({ number }) => number === cited),
  );
  return rules.length > 0 ? rules : getGroupRules(test.group, allRules);
}
