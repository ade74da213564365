import { InvalidArgumentError } from 'commander';

/** For an option that can be given several times. */
export function collect(value: string, before: readonly string[] = []): string[] {
  return [...before, value];
}

/** `Status=ignore`. The subject can have a `=` of its own. */
export function answer(text: string, before: Record<string, string[]> = {}): typeof before {
  const [, subject, meaning] = /^(.+)=([^=]+)$/s.exec(text) ?? [];
  const earlier = Object.hasOwn(before, subject!) ? before[subject!]! : [];
  if (meaning) return { ...before, [subject!]: [...earlier, meaning.trim()] };
  throw new InvalidArgumentError('Use the form shown in the question, such as "Status=ignore".');
}

/** How many nodes a cluster gets. */
export function nodes(text: string): number {
  if (/^[1-5]$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a number from 1 to 5.');
}

export function percent(text: string): number {
  if (/^\d{1,3}$/.test(text) && Number(text) <= 100) return Number(text);
  throw new InvalidArgumentError('Expected a percentage from 0 to 100.');
}

/** From 1 up, for what would make no sense with 0. */
export function positive(text: string): number {
  if (/^[1-9]\d{0,3}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a whole number, 1 or greater.');
}

export function wholeNumber(text: string): number {
  if (!/^\d{1,10}$/.test(text))
    throw new InvalidArgumentError('Expected a whole number, 0 or greater.');
  return Number(text);
}

/** A choice at a step of a simulation. */
export function interference(text: string, before: readonly object[] = []): readonly object[] {
  const [, step, choice] = /^(\d{1,6}):([a-z0-9-]+)$/.exec(text) ?? [];
  if (!choice)
    throw new InvalidArgumentError('Expected a step and a choice, such as 4:delete-web.');
  return [...before, { step: Number(step), choice }];
}
