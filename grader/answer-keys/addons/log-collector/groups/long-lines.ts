import { expect, it } from 'vitest';
import { joinPieces, type LogPiece } from '#exercise/addons/log-collector';
import { attachCalls, copyBack } from '#suite';

/** Must match the limit in the stub. */
const maxLineLength = 100_000;

/**
 * Tests `joinPieces(pieces, waiting)` (rules 4 to 6 in the exercise's brief.md). A container
 * runtime splits a long line into pieces, tagged `P` (partial) except for the last, `F` (full).
 * `waiting` carries each stream's unfinished line to the next call.
 */
export function testLongLines(): void {
  /**
   * Builds pieces from shorthand such as `out P Hel`, a partial line on stdout. Their times are t1,
   * t2 and so on.
   */
  const pieces = (...specs: string[]): LogPiece[] =>
    specs.map((spec, i) => {
      const [stream, tag, text = ''] = spec.split(' ');
      const name = stream === 'out' ? ('stdout' as const) : ('stderr' as const);
      return { time: `t${i + 1}`, stream: name, full: tag === 'F', text };
    });
  const out = (time: string, text: string) => ({ time, stream: 'stdout', text }) as const;
  const err = (time: string, text: string) => ({ time, stream: 'stderr', text }) as const;

  it('joins the pieces of a line (rule 4)', () => {
    expect(
      joinPieces(pieces('out P Hel', 'out P lo', 'out F !', 'out F next'), {}),
      'The full piece at t3 ends "Hello!", which started at t1. Then "next" is a line of its own, and nothing is left waiting',
    ).toEqual({
      lines: [out('t1', 'Hello!'), out('t4', 'next')],
      waiting: {},
    });
  });

  it('allows the other stream to write between two pieces', () => {
    const mixed = pieces('out P Hel', 'err P oo', 'out F lo', 'err F ps');
    const result = joinPieces(mixed, {});
    const note =
      'Rule 4: The pieces "Hel" (t1) and "lo" (t3) are on stdout, and "oo" (t2) and "ps" (t4) are on stderr';
    if (Array.isArray(result?.lines))
      expect(
        result.lines.map((line) => line?.text),
        `${note}. Compared: the text of each returned line`,
      ).toEqual(['Hello', 'oops']);
    expect(result, note).toEqual({
      lines: [out('t1', 'Hello'), err('t2', 'oops')],
      waiting: {},
    });
  });

  it('returns lines in the order in which they end', () => {
    const { lines } = joinPieces(pieces('out P Hel', 'err F oops', 'out F lo'), {});
    expect(lines, "Rule 4. Compared: the result's lines").toEqual([
      err('t2', 'oops'),
      out('t1', 'Hello'),
    ]);
  });

  it('puts an unfinished line in waiting', () => {
    const { lines, waiting } = joinPieces(pieces('out F one', 'out P Hel', 'err P oo'), {});
    expect(lines, "Rule 5. Compared: the result's lines").toEqual([out('t1', 'one')]);
    expect(waiting, "Rule 5. Compared: the result's waiting").toEqual({
      stdout: out('t2', 'Hel'),
      stderr: err('t3', 'oo'),
    });
  });

  it('continues a waiting line in the next call', () => {
    const waiting = { stdout: out('t0', 'Hel'), stderr: err('t0', 'oo') };
    expect(joinPieces(pieces('out P lo', 'out F !'), waiting), 'Rule 5').toEqual({
      lines: [out('t0', 'Hello!')],
      waiting: { stderr: err('t0', 'oo') },
    });
    expect(
      joinPieces([], waiting),
      'Rule 5: There are no new pieces, so both lines keep waiting',
    ).toEqual({ lines: [], waiting });
  });

  it("doesn't modify the arguments (rule 5)", () => {
    const input = [
      pieces('out P lo', 'err F ps'),
      { stdout: out('t0', 'Hel'), stderr: err('t0', 'oo') },
    ];
    expect(copyBack(joinPieces, ...input).args, 'Compared: the arguments after the call').toEqual(
      input,
    );
  });

  it('allows a full piece to be empty', () => {
    expect(
      joinPieces(pieces('out F', 'out P Hel', 'out F'), {}).lines,
      "Rule 4. Compared: the result's lines",
    ).toEqual([out('t1', ''), out('t2', 'Hel')]);
  });

  it('allows the first piece to be empty', () => {
    expect(
      joinPieces(pieces('out P', 'out F lo'), {}).lines,
      "Rule 4: The empty piece at t1 starts the line. Compared: the result's lines",
    ).toEqual([out('t1', 'lo')]);
  });

  it('keeps an empty piece waiting, and joins consecutive lines on one stream', () => {
    expect(
      joinPieces(pieces('out P a', 'out F b', 'out P c', 'out F d', 'out P'), {}),
      'Rules 4 and 5',
    ).toEqual({
      lines: [out('t1', 'ab'), out('t3', 'cd')],
      waiting: { stdout: out('t5', '') },
    });
  });

  it("uses the first piece's time, even if the clock went backward", () => {
    const { lines } = joinPieces(pieces('out F lo'), { stdout: out('t9', 'Hel') });
    expect(lines, "Rule 4. Compared: the result's lines").toEqual([out('t9', 'Hello')]);
  });

  it('returns an overlong line without waiting for its end', () => {
    const piece = (length: number, full = false): LogPiece => ({
      time: 't1',
      stream: 'stdout',
      full,
      text: 'x'.repeat(length),
    });
    const lengths = (...input: LogPiece[]) => {
      const described = input.map(
        ({ full, text }) => `stdout ${full ? 'F' : 'P'}, ${text.length} characters`,
      );
      attachCalls(() => [['joinPieces(pieces, {})', ...described].join('\n  ')]);
      const { lines, waiting } = joinPieces(input, {});
      return {
        lines: lines.map(({ text }) => text.length),
        waiting: waiting.stdout?.text.length,
      };
    };
    const half = maxLineLength / 2;
    expect(
      lengths(piece(half), piece(half - 1)),
      "Rule 6: The pieces add up to one character less than longestLine. Compared: the text lengths in the result's lines and waiting",
    ).toEqual({
      lines: [],
      waiting: maxLineLength - 1,
    });
    expect(
      lengths(piece(half), piece(half), piece(7)),
      "Rule 6: The first two pieces add up to exactly longestLine. Compared: the text lengths in the result's lines and waiting",
    ).toEqual({
      lines: [maxLineLength],
      waiting: 7,
    });
    expect(
      lengths(piece(half), piece(half + 9)),
      "Rule 6: The pieces add up to 9 characters more than longestLine. Compared: the text lengths in the result's lines and waiting",
    ).toEqual({
      lines: [maxLineLength + 9],
      waiting: undefined,
    });
    expect(
      lengths(piece(half), piece(half + 9, true)),
      "Rule 6: The last piece both ends the line and takes it past longestLine. Compared: the text lengths in the result's lines and waiting",
    ).toEqual({
      lines: [maxLineLength + 9],
      waiting: undefined,
    });
  });
}
