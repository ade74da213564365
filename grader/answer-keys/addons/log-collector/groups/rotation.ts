import { expect, it } from 'vitest';
import { nextPlace } from '#exercise/addons/log-collector';
import { copyBack } from '#suite';

/** Tests where reading resumes after a file is rotated, deleted or truncated (rules 7 to 9). */
export function testRotation(): void {
  /** Builds files from shorthand such as `a 90`, a file with the ID `a` and 90 characters. */
  const files = (...specs: string[]) =>
    specs.map((spec) => {
      const [id = '', size] = spec.split(' ');
      return { id, size: Number(size) };
    });
  const checkpoint = (file: string, position: number) => ({ file, position, waiting: {} });
  const readFrom = (file: string, position: number) => ({ file, position });

  it('resumes at the checkpoint', () => {
    expect(nextPlace(files('a 90'), checkpoint('a', 60))).toEqual(readFrom('a', 60));
    expect(nextPlace(files('a 90'), checkpoint('a', 89)), 'rule 7').toEqual(readFrom('a', 89));
  });

  it('returns undefined when everything has been read', () => {
    expect(nextPlace(files('a 90', 'b 20'), checkpoint('b', 20)), 'rule 7').toBeUndefined();
    expect(
      nextPlace(files('a 90', 'b 0'), checkpoint('a', 90)),
      'rule 7: b is empty',
    ).toBeUndefined();
    expect(nextPlace([], undefined), 'rule 8: no files').toBeUndefined();
  });

  it('finishes the old file before starting the new one', () => {
    const both = files('a 90', 'b 20');
    expect(nextPlace(both, checkpoint('a', 60)), 'rule 7').toEqual(readFrom('a', 60));
    expect(nextPlace(both, checkpoint('a', 90)), 'rule 7').toEqual(readFrom('b', 0));
  });

  it('reads the files in order', () => {
    const many = files('a 90', 'b 20', 'c 50', 'd 5');
    expect(nextPlace(many, checkpoint('b', 20)), 'rule 7').toEqual(readFrom('c', 0));
    expect(nextPlace(many, checkpoint('b', 10)), 'rule 7').toEqual(readFrom('b', 10));
    const mixed = files('c 90', 'a 20', 'b 50');
    expect(nextPlace(mixed, checkpoint('c', 90)), 'rule 7: the next file in the array').toEqual(
      readFrom('a', 0),
    );
  });

  it('distinguishes file IDs that share a prefix', () => {
    const similarIds = files('12 90', '123 40', '1 50');
    expect(nextPlace(similarIds, checkpoint('123', 40)), 'rule 7: 123 has been read').toEqual(
      readFrom('1', 0),
    );
    expect(nextPlace(similarIds, checkpoint('1', 20)), 'rule 7').toEqual(readFrom('1', 20));
  });

  it('skips an empty file', () => {
    expect(nextPlace(files('a 90', 'b 0', 'c 20'), checkpoint('a', 90)), 'rule 7').toEqual(
      readFrom('c', 0),
    );
    expect(nextPlace(files('a 0', 'b 20'), undefined), 'rule 8').toEqual(readFrom('b', 0));
  });

  it("applies the checkpoint's position only to its own file", () => {
    expect(nextPlace(files('a 90', 'b 9'), checkpoint('b', 10)), 'rule 9').toEqual(
      readFrom('b', 0),
    );
    expect(nextPlace(files('a 9', 'b 90'), checkpoint('a', 10)), 'rule 9').toEqual(
      readFrom('a', 0),
    );
    expect(
      nextPlace(files('a 90', 'b 0'), checkpoint('b', 10)),
      'rule 7: a was read',
    ).toBeUndefined();
    expect(nextPlace(files('b 0', 'c 60'), checkpoint('a', 60)), 'rule 8').toEqual(
      readFrom('c', 0),
    );
    expect(nextPlace([], checkpoint('a', 60)), 'rule 8: no files').toBeUndefined();
  });

  it('handles files larger than 4 GiB', () => {
    expect(nextPlace(files(`a ${2 ** 32 + 1}`), checkpoint('a', 2 ** 32)), 'rule 7').toEqual(
      readFrom('a', 2 ** 32),
    );
  });

  it("starts with the oldest file when there's no checkpoint", () => {
    expect(nextPlace(files('a 90', 'b 20'), undefined), 'rule 8').toEqual(readFrom('a', 0));
  });

  it("starts with the oldest file when the checkpoint's file is gone", () => {
    expect(nextPlace(files('b 90', 'c 20'), checkpoint('a', 60)), 'rule 8').toEqual(
      readFrom('b', 0),
    );
  });

  it('reads a truncated file from the beginning', () => {
    expect(nextPlace(files('a 30'), checkpoint('a', 60)), 'rule 9').toEqual(readFrom('a', 0));
    expect(nextPlace(files('a 0'), checkpoint('a', 60)), 'rule 9: still empty').toBeUndefined();
    expect(
      nextPlace(files('a 0', 'b 20'), checkpoint('a', 60)),
      'rules 7 and 9: a is empty',
    ).toEqual(readFrom('b', 0));
  });

  it("doesn't modify the arguments", () => {
    const input = [files('a 90', 'b 20'), checkpoint('a', 90)];
    expect(copyBack(nextPlace, ...input).args).toEqual(input);
  });
}
