import type { Toleration } from 'course/kit';
import { expect, it } from 'vitest';
import { toleratesTaint } from '#exercise/scheduler/taints-tolerations';
import { callAll } from '#suite';
import { taint } from '../objects.ts';

/** Tests which taints a toleration matches. */
export function testTolerations(): void {
  const tolerates = (toleration: Toleration, text: string) =>
    toleratesTaint(toleration, taint(text));

  it('requires the same key, value and effect with Equal (rules 1 and 2)', () => {
    const toleration: Toleration = {
      key: 'dedicated',
      operator: 'Equal',
      value: 'db',
      effect: 'NoSchedule',
    };
    expect(
      tolerates(toleration, 'dedicated=db:NoSchedule'),
      'The keys, values and effects are all the same',
    ).toBe(true);
    expect(tolerates(toleration, 'dedicated=web:NoSchedule'), 'Rule 2: The values differ').toBe(
      false,
    );
    expect(tolerates(toleration, 'team=db:NoSchedule'), 'Rule 1: The keys differ').toBe(false);
    expect(tolerates(toleration, 'dedicated=db:NoExecute'), 'Rule 1: The effects differ').toBe(
      false,
    );
  });

  it('ignores the value with Exists (rule 3)', () => {
    const toleration: Toleration = { key: 'gpu', operator: 'Exists', effect: 'NoSchedule' };
    expect(
      tolerates(toleration, 'gpu:NoSchedule'),
      'Rules 1 and 3: This is the ordinary case: the keys and effects are the same, and neither has a value',
    ).toBe(true);
    expect(
      tolerates(toleration, 'gpu=a100:NoSchedule'),
      'The keys and effects are the same, and only the taint has a value',
    ).toBe(true);
    expect(
      tolerates({ ...toleration, value: 'h100' }, 'gpu=a100:NoSchedule'),
      'Both have a value, and the values differ',
    ).toBe(true);
  });

  it('still requires the same key and effect with Exists (rule 1)', () => {
    const toleration: Toleration = { key: 'gpu', operator: 'Exists', effect: 'NoSchedule' };
    expect(tolerates(toleration, 'fpga:NoSchedule'), 'The keys differ').toBe(false);
    expect(tolerates(toleration, 'gpu:NoExecute'), 'The effects differ').toBe(false);
    const stronger: Toleration = { ...toleration, effect: 'NoExecute' };
    expect(tolerates(stronger, 'gpu:NoSchedule'), 'The effects differ').toBe(false);
  });

  it("matches any effect if the toleration's effect is empty (rule 1)", () => {
    for (const effect of ['NoSchedule', 'PreferNoSchedule', 'NoExecute']) {
      expect(
        tolerates({ key: 'old', operator: 'Exists' }, `old:${effect}`),
        `The toleration's effect is missing, so it matches ${effect}`,
      ).toBe(true);
      expect(
        tolerates({ key: 'old', operator: 'Exists', effect: '' }, `old:${effect}`),
        `The toleration's effect is empty, so it matches ${effect}`,
      ).toBe(true);
    }
  });

  it('treats a missing or empty operator as Equal, not Exists (rule 2)', () => {
    const toleration: Toleration = { key: 'dedicated', value: 'db' };
    for (const variant of [toleration, { ...toleration, operator: '' }]) {
      const note = `The operator is ${variant.operator === '' ? 'an empty string' : 'missing'}, which means Equal`;
      expect(
        tolerates(variant, 'dedicated=db:NoSchedule'),
        `${note}. The keys and values are the same`,
      ).toBe(true);
      expect(tolerates(variant, 'dedicated=web:NoSchedule'), `${note}. The values differ`).toBe(
        false,
      );
    }
  });

  it('matches any key with an empty key and Exists, but still checks the effect (rule 1)', () => {
    expect(
      tolerates({ operator: 'Exists' }, 'dedicated=db:NoExecute'),
      "The toleration's key and effect are both missing",
    ).toBe(true);
    expect(
      tolerates({ key: '', operator: 'Exists' }, 'old:NoSchedule'),
      "The toleration's key is empty",
    ).toBe(true);
    const strict: Toleration = { operator: 'Exists', effect: 'NoSchedule' };
    expect(
      tolerates(strict, 'old:NoSchedule'),
      "The toleration's key is missing, and the effects are the same",
    ).toBe(true);
    expect(tolerates(strict, 'old:NoExecute'), 'The effects differ').toBe(false);
  });

  it('still compares values with an empty key and Equal (rule 2)', () => {
    expect(
      tolerates({ value: 'db' }, 'dedicated=db:NoSchedule'),
      "Rule 1: This is the ordinary case: the values are the same, and the toleration's missing key matches any key",
    ).toBe(true);
    expect(tolerates({ value: 'db' }, 'dedicated=web:NoSchedule'), 'The values differ').toBe(false);
  });

  it('treats a missing value as equal only to an empty one (rule 2)', () => {
    expect(tolerates({ key: 'old' }, 'old:NoSchedule'), 'Neither has a value').toBe(true);
    expect(
      tolerates({ key: 'old', value: '' }, 'old:NoSchedule'),
      "The toleration's value is empty, and the taint has none. A missing string means the same as an empty one",
    ).toBe(true);
    expect(
      tolerates({ key: 'old' }, 'old=:NoSchedule'),
      "The toleration has no value, and the taint's is empty. A missing string means the same as an empty one",
    ).toBe(true);
    expect(
      tolerates({ key: 'old' }, 'old=yes:NoSchedule'),
      'The toleration has no value, but the taint has one',
    ).toBe(false);
  });

  it('requires keys and values to match exactly (rules 1 and 2)', () => {
    const key = 'node.kubernetes.io';
    expect(
      tolerates({ key, operator: 'Exists' }, `${key}/not-ready:NoSchedule`),
      "Rule 1: The taint's key is longer",
    ).toBe(false);
    expect(
      tolerates({ key: 'disk', value: 'ssd' }, 'disk=ssd2:NoSchedule'),
      "Rule 2: The taint's value is longer",
    ).toBe(false);
    expect(
      tolerates({ key: 'disk', value: 'ssd' }, 'disk=SSD:NoSchedule'),
      "Rule 2: The taint's value has capital letters",
    ).toBe(false);
    expect(
      tolerates({ key: 'disk', value: 'ssd' }, 'Disk=ssd:NoSchedule'),
      "Rule 1: The taint's key has a capital letter",
    ).toBe(false);
  });

  it('tolerates nothing with any other operator (rule 4)', () => {
    const operators = ['exists', 'EXISTS', 'equal', 'In', 'DoesNotExist'];
    const results = callAll(
      operators.map((operator) => ({
        on: toleratesTaint,
        args: [{ key: 'a', operator, value: 'b' }, taint('a=b:NoSchedule')],
      })),
    );
    for (const [i, operator] of operators.entries())
      expect(
        results[i],
        `The operator is "${operator}", which is neither "Equal" nor "Exists"`,
      ).toBe(false);
  });

  it('tolerates nothing with an unknown operator, even with no key or value (rule 4)', () => {
    const note = 'The operator is "exists", not "Exists"';
    expect(tolerates({ operator: 'exists' }, 'old:NoSchedule'), note).toBe(false);
    expect(tolerates({ key: 'old', operator: 'exists' }, 'old:NoSchedule'), note).toBe(false);
  });

  it('matches an empty toleration only to taints with no value (rules 1 and 2)', () => {
    expect(
      tolerates({}, 'old:NoExecute'),
      'The missing key and effect match anything, the operator defaults to Equal, and neither has a value',
    ).toBe(true);
    expect(
      tolerates({}, 'old=yes:NoExecute'),
      'Rule 2: The toleration has no value, but the taint has one',
    ).toBe(false);
    expect(
      tolerates({ operator: 'Equal', value: '' }, 'old=yes:NoExecute'),
      "Rule 2: The toleration's value is empty, but the taint's isn't",
    ).toBe(false);
  });

  it('compares values as strings, and allows wildcards only in the toleration (rules 1 and 2)', () => {
    expect(
      tolerates({ key: 'cores', value: '1' }, 'cores=01:NoSchedule'),
      'Rule 2: The values "1" and "01" are different strings',
    ).toBe(false);
    expect(
      tolerates({ key: 'old', value: 'yes' }, 'old:NoSchedule'),
      'Rule 2: The toleration has a value, but the taint has none',
    ).toBe(false);
    expect(
      tolerates({ key: 'team2', operator: 'Exists' }, 'team:NoSchedule'),
      'Rule 1: This is the ordinary case of different keys: `team2` only starts with `team`',
    ).toBe(false);
    expect(
      tolerates({ key: 'old', effect: 'NoSchedule' }, 'old:PreferNoSchedule'),
      'Rule 1: This is the ordinary case of different effects: PreferNoSchedule only ends with NoSchedule',
    ).toBe(false);
  });

  it('ignores tolerationSeconds, even when it is 0 (rule 5)', () => {
    for (const tolerationSeconds of [0, 300])
      for (const effect of ['NoExecute', 'NoSchedule', ''])
        expect(
          tolerates(
            { operator: 'Exists', effect, tolerationSeconds },
            `old:${effect || 'NoSchedule'}`,
          ),
          `The toleration matches the taint, and its tolerationSeconds is ${tolerationSeconds}`,
        ).toBe(true);
  });
}
