import { InvalidArgumentError } from 'commander';
import type { ScheduledChoice } from '../commands/simulate.ts';

/** Collects the values of a repeatable option. */
export function collect(value: string, previous: readonly string[] = []): string[] {
  return [...previous, value];
}

/** Parses and collects an answer such as `Status=ignore`. The subject may itself contain `=`. */
export function collectAnswer(
  text: string,
  previous: Record<string, string[]> = {},
): typeof previous {
  const [, subject, meaning] = /^(.+)=([^=]+)$/s.exec(text) ?? [];
  const earlier = Object.hasOwn(previous, subject!) ? previous[subject!]! : [];
  if (meaning) return { ...previous, [subject!]: [...earlier, meaning.trim()] };
  throw new InvalidArgumentError('Use the form shown in the question, such as "Status=ignore".');
}

/** Collects words that commas or spaces separate. */
export function collectWords(text: string, previous: readonly string[] = []): string[] {
  return [...previous, ...text.split(/[,\s]+/).filter(Boolean)];
}

export function parseNodeCount(text: string): number {
  if (/^[1-5]$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a number from 1 to 5.');
}

export function parseGpuCount(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= 16) return Number(text);
  throw new InvalidArgumentError('Expected a number from 0 to 16.');
}

export function parsePercent(text: string): number {
  const percent = Number.parseInt(text, 10);
  if (/^\d{1,3}%?$/.test(text) && percent <= 100) return percent;
  throw new InvalidArgumentError('Expected a percentage from 0 to 100.');
}

/** Parses an integer from 1 to 9999, for options where 0 makes no sense. */
export function parsePositiveInt(text: string): number {
  if (/^[1-9]\d{0,3}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a whole number, 1 or greater.');
}

export function parseNonNegativeInt(text: string): number {
  if (!/^\d{1,10}$/.test(text))
    throw new InvalidArgumentError('Expected a whole number, 0 or greater.');
  return Number(text);
}

/** Parses and collects a simulation choice such as `4:delete-web`. */
export function collectChoice(
  text: string,
  previous: readonly ScheduledChoice[] = [],
): readonly ScheduledChoice[] {
  const [, step, choice] = /^(\d{1,6}):([a-z0-9-]+)$/.exec(text) ?? [];
  if (!choice)
    throw new InvalidArgumentError('Expected a step and a choice, such as 4:delete-web.');
  return [...previous, { step: Number(step), choice }];
}
