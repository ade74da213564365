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
    expect(tolerates(toleration, 'dedicated=db:NoSchedule')).toBe(true);
    expect(tolerates(toleration, 'dedicated=web:NoSchedule'), 'The values differ').toBe(false);
    expect(tolerates(toleration, 'team=db:NoSchedule'), 'The keys differ').toBe(false);
    expect(tolerates(toleration, 'dedicated=db:NoExecute'), 'The effects differ').toBe(false);
  });

  it('treats a missing or empty operator as Equal, not Exists (rule 2)', () => {
    const toleration: Toleration = { key: 'dedicated', value: 'db' };
    for (const variant of [toleration, { ...toleration, operator: '' }]) {
      expect(tolerates(variant, 'dedicated=db:NoSchedule')).toBe(true);
      expect(tolerates(variant, 'dedicated=web:NoSchedule'), 'The values differ').toBe(false);
    }
  });

  it('ignores the value with Exists (rule 3)', () => {
    const toleration: Toleration = { key: 'gpu', operator: 'Exists', effect: 'NoSchedule' };
    expect(tolerates(toleration, 'gpu:NoSchedule'), 'A taint with no value').toBe(true);
    expect(tolerates(toleration, 'gpu=a100:NoSchedule'), 'A taint with a value').toBe(true);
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

  it('requires keys and values to match exactly (rules 1 and 2)', () => {
    const key = 'node.kubernetes.io';
    expect(
      tolerates({ key, operator: 'Exists' }, `${key}/not-ready:NoSchedule`),
      "The taint's key is longer",
    ).toBe(false);
    expect(
      tolerates({ key: 'disk', value: 'ssd' }, 'disk=ssd2:NoSchedule'),
      "The taint's value is longer",
    ).toBe(false);
    expect(
      tolerates({ key: 'disk', value: 'ssd' }, 'disk=SSD:NoSchedule'),
      "The taint's value has capital letters",
    ).toBe(false);
    expect(
      tolerates({ key: 'disk', value: 'ssd' }, 'Disk=ssd:NoSchedule'),
      "The taint's key has a capital letter",
    ).toBe(false);
  });

  it("matches any effect if the toleration's effect is empty (rule 1)", () => {
    for (const effect of ['NoSchedule', 'PreferNoSchedule', 'NoExecute']) {
      expect(tolerates({ key: 'old', operator: 'Exists' }, `old:${effect}`), effect).toBe(true);
      expect(
        tolerates({ key: 'old', operator: 'Exists', effect: '' }, `old:${effect}`),
        effect,
      ).toBe(true);
    }
  });

  it('matches any key with an empty key and Exists, but still checks the effect (rule 1)', () => {
    expect(tolerates({ operator: 'Exists' }, 'dedicated=db:NoExecute')).toBe(true);
    expect(tolerates({ key: '', operator: 'Exists' }, 'old:NoSchedule')).toBe(true);
    const strict: Toleration = { operator: 'Exists', effect: 'NoSchedule' };
    expect(tolerates(strict, 'old:NoSchedule')).toBe(true);
    expect(tolerates(strict, 'old:NoExecute'), 'The effects differ').toBe(false);
  });

  it('still compares values with an empty key and Equal (rule 2)', () => {
    expect(tolerates({ value: 'db' }, 'dedicated=db:NoSchedule')).toBe(true);
    expect(tolerates({ value: 'db' }, 'dedicated=web:NoSchedule'), 'The values differ').toBe(false);
  });

  it('treats a missing value as equal only to an empty one (rule 2)', () => {
    expect(tolerates({ key: 'old' }, 'old:NoSchedule'), 'Neither has a value').toBe(true);
    expect(
      tolerates({ key: 'old', value: '' }, 'old:NoSchedule'),
      "The toleration's value is empty, and the taint has none",
    ).toBe(true);
    expect(
      tolerates({ key: 'old' }, 'old=:NoSchedule'),
      "The toleration has no value, and the taint's is empty",
    ).toBe(true);
    expect(
      tolerates({ key: 'old' }, 'old=yes:NoSchedule'),
      'The toleration has no value, but the taint has one',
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
    for (const [i, operator] of operators.entries()) expect(results[i], operator).toBe(false);
  });

  it('tolerates nothing with an unknown operator, even with no key or value (rule 4)', () => {
    expect(tolerates({ operator: 'exists' }, 'old:NoSchedule')).toBe(false);
    expect(tolerates({ key: 'old', operator: 'exists' }, 'old:NoSchedule')).toBe(false);
  });

  it('matches an empty toleration only to taints with no value (rules 1 and 2)', () => {
    expect(tolerates({}, 'old:NoExecute')).toBe(true);
    expect(tolerates({}, 'old=yes:NoExecute'), 'The taint has a value').toBe(false);
    expect(
      tolerates({ operator: 'Equal', value: '' }, 'old=yes:NoExecute'),
      'The taint has a value',
    ).toBe(false);
  });

  it('compares values as strings, and allows wildcards only in the toleration (rules 1 and 2)', () => {
    expect(tolerates({ key: 'cores', value: '1' }, 'cores=01:NoSchedule'), '1 is not 01').toBe(
      false,
    );
    expect(
      tolerates({ key: 'old', value: 'yes' }, 'old:NoSchedule'),
      'The taint has no value',
    ).toBe(false);
    expect(
      tolerates({ key: 'team2', operator: 'Exists' }, 'team:NoSchedule'),
      "The taint's key is shorter",
    ).toBe(false);
    expect(
      tolerates({ key: 'old', effect: 'NoSchedule' }, 'old:PreferNoSchedule'),
      'The effects differ',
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
          `${tolerationSeconds} seconds, with the effect "${effect}"`,
        ).toBe(true);
  });
}
