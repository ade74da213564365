import { expect, it } from 'vitest';
import { nextPlace } from '#exercise/addons/log-collector';
import { copyBack } from '#suite';

/** Where to go on after a file has got another name, was deleted or was emptied (rules 7 to 9). */
export function rotation(): void {
  /** `a 90` is a file with 90 characters. */
  const files = (...said: string[]) =>
    said.map((each) => {
      const [id = '', size] = each.split(' ');
      return { id, size: Number(size) };
    });
  const at = (file: string, position: number) => ({ file, position, waiting: {} });
  const place = (file: string, position: number) => ({ file, position });

  it('resumes at the checkpoint', () => {
    expect(nextPlace(files('a 90'), at('a', 60))).toEqual(place('a', 60));
    expect(nextPlace(files('a 90'), at('a', 89)), 'rule 7').toEqual(place('a', 89));
  });

  it('returns undefined when everything has been read', () => {
    expect(nextPlace(files('a 90', 'b 20'), at('b', 20)), 'rule 7').toBeUndefined();
    expect(nextPlace(files('a 90', 'b 0'), at('a', 90)), 'rule 7: b is empty').toBeUndefined();
    expect(nextPlace([], undefined), 'rule 8: no files').toBeUndefined();
  });

  it('finishes the old file before starting the new one', () => {
    const both = files('a 90', 'b 20');
    expect(nextPlace(both, at('a', 60)), 'rule 7').toEqual(place('a', 60));
    expect(nextPlace(both, at('a', 90)), 'rule 7').toEqual(place('b', 0));
  });

  it('reads the files in order', () => {
    const many = files('a 90', 'b 20', 'c 50', 'd 5');
    expect(nextPlace(many, at('b', 20)), 'rule 7').toEqual(place('c', 0));
    expect(nextPlace(many, at('b', 10)), 'rule 7').toEqual(place('b', 10));
    const mixed = files('c 90', 'a 20', 'b 50');
    expect(nextPlace(mixed, at('c', 90)), 'rule 7: the next file in the array').toEqual(
      place('a', 0),
    );
  });

  it('distinguishes file IDs that share a prefix', () => {
    const alike = files('12 90', '123 40', '1 50');
    expect(nextPlace(alike, at('123', 40)), 'rule 7: 123 has been read').toEqual(place('1', 0));
    expect(nextPlace(alike, at('1', 20)), 'rule 7').toEqual(place('1', 20));
  });

  it('skips an empty file', () => {
    expect(nextPlace(files('a 90', 'b 0', 'c 20'), at('a', 90)), 'rule 7').toEqual(place('c', 0));
    expect(nextPlace(files('a 0', 'b 20'), undefined), 'rule 8').toEqual(place('b', 0));
  });

  it("applies the checkpoint's position only to its own file", () => {
    expect(nextPlace(files('a 90', 'b 9'), at('b', 10)), 'rule 9').toEqual(place('b', 0));
    expect(nextPlace(files('a 9', 'b 90'), at('a', 10)), 'rule 9').toEqual(place('a', 0));
    expect(nextPlace(files('a 90', 'b 0'), at('b', 10)), 'rule 7: a was read').toBeUndefined();
    expect(nextPlace(files('b 0', 'c 60'), at('a', 60)), 'rule 8').toEqual(place('c', 0));
    expect(nextPlace([], at('a', 60)), 'rule 8: no files').toBeUndefined();
  });

  it('handles files larger than 4 GiB', () => {
    expect(nextPlace(files(`a ${2 ** 32 + 1}`), at('a', 2 ** 32)), 'rule 7').toEqual(
      place('a', 2 ** 32),
    );
  });

  it("starts with the oldest file when there's no checkpoint", () => {
    expect(nextPlace(files('a 90', 'b 20'), undefined), 'rule 8').toEqual(place('a', 0));
  });

  it("starts with the oldest file when the checkpoint's file is gone", () => {
    expect(nextPlace(files('b 90', 'c 20'), at('a', 60)), 'rule 8').toEqual(place('b', 0));
  });

  it('reads a truncated file from the beginning', () => {
    expect(nextPlace(files('a 30'), at('a', 60)), 'rule 9').toEqual(place('a', 0));
    expect(nextPlace(files('a 0'), at('a', 60)), 'rule 9: still empty').toBeUndefined();
    expect(nextPlace(files('a 0', 'b 20'), at('a', 60)), 'rules 7 and 9: a is empty').toEqual(
      place('b', 0),
    );
  });

  it("doesn't modify the arguments", () => {
    const given = [files('a 90', 'b 20'), at('a', 90)];
    expect(copyBack(nextPlace, ...given).args).toEqual(given);
  });
}
