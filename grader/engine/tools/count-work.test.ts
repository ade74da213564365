import { expect, it } from 'vitest';
import { countLeft, countLooks, findLeak } from './count-work.ts';

class Phonebook {
  readonly #numbers = new Map<string, string>();
  readonly #calls: string[] = [];

  add(name: string, number: string): void {
    this.#numbers.set(name, number);
  }

  findNumber(name: string): string | undefined {
    return this.#numbers.get(name);
  }

  findName(number: string): string | undefined {
    for (const [name, candidate] of this.#numbers) {
      if (candidate === number) return name;
    }
    return undefined;
  }

  call(name: string): void {
    this.#calls.push(name);
  }
}

it('counts the entries that a call iterates over', () => {
  const phonebook = new Phonebook();
  for (let i = 0; i < 50; i++) phonebook.add(`person ${i}`, `number ${i}`);
  expect(countLooks(phonebook, ['findNumber', 'person 49'])).toBe(0);
  expect(countLooks(phonebook, ['findName', 'number 49'])).toBeGreaterThanOrEqual(50);
});

it('counts the entries that repeated calls leave behind', () => {
  expect(countLeft(new Phonebook(), [['add', 'Ada', '1']], 50)).toBe(1);
  expect(countLeft(new Phonebook(), [['call', 'Ada']], 50)).toBe(50);
});

it('finds the line that fills the largest collection', () => {
  const { size, cause } = findLeak(new Phonebook(), [['call', 'Ada']], 50);
  expect(size).toBe(50);
  expect((cause as Error).stack).toContain('Phonebook.call');
});

it('restores the built-in methods even if a call throws', () => {
  const methods = () => [Map.prototype.set, Array.prototype.push, Map.prototype.keys];
  const before = methods();
  for (const count of [
    countLooks,
    (target: object, call: [string]) => countLeft(target, [call], 1),
  ])
    expect(() => count(new Phonebook(), ['nothing'])).toThrow(TypeError);
  expect(methods()).toEqual(before);
});
