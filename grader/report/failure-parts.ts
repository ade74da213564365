import type { TestResult } from '../verdict/record.ts';
import { type Rule, rulesOfGroup } from './brief-rules.ts';
import { rankRules } from './rank-rules.ts';

/** What the name and the message of a failed test say, taken apart so that each part can have its place. */
export interface FailureParts {
  /** The test's name, without the numbers of `rules`. */
  readonly name: string;
  /** A mistake that the grader has recognised by itself. */
  readonly cause: string;
  /** The rules that the test names, else those of its group. With a cause there are none: the file can obey them all. */
  readonly rules: readonly Rule[];
  /** Those of them that are worth quoting, the nearest to the failure first. */
  readonly nearest: readonly Rule[];
  /** What the suite says of this case. */
  readonly remark: string;
  /** The random input that shows the mistake. */
  readonly input: string;
}

const mention = String.raw`[Rr]ules? (\d+(?:(?:, | and | to )\d+)*)`;
const inName = new RegExp(String.raw` \(${mention}\)$`);
const beforeRemark = new RegExp(String.raw`^${mention}(?:[:;.]\s+|\.?$)`);
const behindRemark = new RegExp(String.raw`, ${mention}(?=\.?$)`, 'm');

/** The engine tells a cause in the first line of a message. */
const recognisedCause =
  /^(?:Your file remembers|Your code (?:returned|gave) a Promise|`[^`]+` (?:changed its argument|threw |returned an error)).*/;
const randomInput = /^Found with random input\./m;

/** Takes a failure apart. Without any rules of a brief, name and remark keep their numbers. */
export function splitFailure(test: TestResult, all: readonly Rule[]): FailureParts {
  const cause = recognisedCause.exec(test.message)?.[0] ?? '';
  const rest = test.message.slice(cause.length).trim();
  const end = randomInput.exec(rest)?.index ?? rest.length;
  const [remark, input] = [rest.slice(0, end).trim(), rest.slice(end)];
  if (all.length === 0) return { name: test.name, cause, rules: [], nearest: [], remark, input };
  const named = cause ? [] : findRules(test, remark, all);
  // A remark that names rules has diagnosed this very case, so no other rule may join them.
  const isDiagnosed = beforeRemark.test(remark) || behindRemark.test(remark);
  const nearest = cause ? [] : rankRules(test, named, isDiagnosed ? named : all);
  return {
    name: test.name.replace(inName, ''),
    cause,
    rules: all.filter((rule) => named.includes(rule) || nearest.includes(rule)),
    nearest,
    remark: remark.replace(beforeRemark, '').replace(behindRemark, ''),
    input,
  };
}

/** A remark is about one case of the test, so the rules that it names come nearest. */
function findRules({ name, group }: TestResult, remark: string, all: readonly Rule[]): Rule[] {
  const named =
    beforeRemark.exec(remark) ??
    behindRemark.exec(remark) ??
    inName.exec(name) ??
    new RegExp(String.raw`\b${mention}`).exec(remark);
  const ranges = [...(named?.[1] ?? '').matchAll(/(\d+)(?: to (\d+))?/g)];
  const rules = all.filter(({ number }) =>
    ranges.some(([, first, last = first]) => number >= Number(first) && number <= Number(last)),
  );
  return rules.length > 0 ? rules : rulesOfGroup(group, all);
}
