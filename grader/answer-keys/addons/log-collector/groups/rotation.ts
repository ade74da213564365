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
    expect(nextPlace(files('a 90'), checkpoint('a', 60)), 'Rule 7').toEqual(readFrom('a', 60));
    expect(
      nextPlace(files('a 90'), checkpoint('a', 89)),
      'Rule 7: One character is left to read',
    ).toEqual(readFrom('a', 89));
  });

  it('returns undefined when everything has been read', () => {
    const place = nextPlace(files('a 90', 'b 20'), checkpoint('b', 20));
    const rule = place?.file === 'b' && place.position === 0 ? 9 : 7;
    expect(
      place,
      `Rule ${rule}: The last file's size equals the checkpoint's position, so it has been read to the end, not truncated`,
    ).toBeUndefined();
    expect(
      nextPlace(files('a 90', 'b 0'), checkpoint('a', 90)),
      'Rule 7: The file `a` has been read to the end, and `b` is empty',
    ).toBeUndefined();
    expect(nextPlace([], undefined), 'Rule 8: There are no files').toBeUndefined();
  });

  it('finishes the old file before starting the new one', () => {
    const both = files('a 90', 'b 20');
    expect(nextPlace(both, checkpoint('a', 60)), 'Rule 7').toEqual(readFrom('a', 60));
    expect(
      nextPlace(both, checkpoint('a', 90)),
      'Rule 7: The file `a` has been read to the end',
    ).toEqual(readFrom('b', 0));
  });

  it('reads the files in order', () => {
    const many = files('a 90', 'b 20', 'c 50', 'd 5');
    expect(
      nextPlace(many, checkpoint('b', 20)),
      'Rule 7: The file `b` has been read to the end, so `c` is read from its beginning',
    ).toEqual(readFrom('c', 0));
    expect(nextPlace(many, checkpoint('b', 10)), 'Rule 7').toEqual(readFrom('b', 10));
    const mixed = files('c 90', 'a 20', 'b 50');
    expect(
      nextPlace(mixed, checkpoint('c', 90)),
      'Rule 7: The file `c` has been read to the end, and `a` is next in the array',
    ).toEqual(readFrom('a', 0));
  });

  it('distinguishes file IDs that share a prefix', () => {
    const similarIds = files('12 90', '123 40', '1 50');
    expect(
      nextPlace(similarIds, checkpoint('123', 40)),
      'Rule 7: The file 123 has been read to the end',
    ).toEqual(readFrom('1', 0));
    expect(nextPlace(similarIds, checkpoint('1', 20)), 'Rule 7').toEqual(readFrom('1', 20));
  });

  it('skips an empty file', () => {
    expect(nextPlace(files('a 90', 'b 0', 'c 20'), checkpoint('a', 90)), 'Rule 7').toEqual(
      readFrom('c', 0),
    );
    expect(nextPlace(files('a 0', 'b 20'), undefined), 'Rule 8').toEqual(readFrom('b', 0));
  });

  it('handles files larger than 4 GiB', () => {
    expect(nextPlace(files(`a ${2 ** 32 + 1}`), checkpoint('a', 2 ** 32)), 'Rule 7').toEqual(
      readFrom('a', 2 ** 32),
    );
  });

  it("starts with the oldest file when there's no checkpoint", () => {
    expect(nextPlace(files('a 90', 'b 20'), undefined), 'Rule 8').toEqual(readFrom('a', 0));
  });

  it("starts with the oldest file when the checkpoint's file is gone", () => {
    expect(
      nextPlace(files('b 90', 'c 20'), checkpoint('a', 60)),
      "Rule 8: The checkpoint's file, `a`, isn't in the array",
    ).toEqual(readFrom('b', 0));
  });

  it('reads a truncated file from the beginning', () => {
    expect(
      nextPlace(files('a 30'), checkpoint('a', 60)),
      "Rule 9: The file `a` is shorter than the checkpoint's position",
    ).toEqual(readFrom('a', 0));
    expect(
      nextPlace(files('a 0'), checkpoint('a', 60)),
      'Rules 9 and 7: The file `a` was truncated, and is still empty',
    ).toBeUndefined();
    expect(
      nextPlace(files('a 0', 'b 20'), checkpoint('a', 60)),
      'Rules 9 and 7: The file `a` was truncated, and is still empty',
    ).toEqual(readFrom('b', 0));
  });

  it("applies the checkpoint's position only to its own file", () => {
    expect(
      nextPlace(files('a 90', 'b 9'), checkpoint('b', 10)),
      "Rule 9: The file `b` is shorter than the checkpoint's position",
    ).toEqual(readFrom('b', 0));
    expect(
      nextPlace(files('a 9', 'b 90'), checkpoint('a', 10)),
      "Rule 9: The file `a` is shorter than the checkpoint's position",
    ).toEqual(readFrom('a', 0));
    expect(
      nextPlace(files('a 90', 'b 0'), checkpoint('b', 10)),
      'Rules 9 and 7: The file `b` was truncated and is empty, and `a` comes before the checkpoint',
    ).toBeUndefined();
    expect(
      nextPlace(files('b 0', 'c 60'), checkpoint('a', 60)),
      "Rule 8: The checkpoint's file, `a`, isn't in the array",
    ).toEqual(readFrom('c', 0));
    expect(nextPlace([], checkpoint('a', 60)), 'Rule 8: There are no files').toBeUndefined();
  });

  it("doesn't modify the arguments", () => {
    const input = [files('a 90', 'b 20'), checkpoint('a', 90)];
    expect(copyBack(nextPlace, ...input).args, 'Compared: the arguments after the call').toEqual(
      input,
    );
  });
}
