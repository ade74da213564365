import { describe, expect, it } from 'vitest';
import { CollectorHarness } from './harness.ts';
import { joinPieces, LogCollector, parseLine } from './reference.ts';
import { fileCases, lineCases, type Origin, pieceCases, type Step } from './upstream-cases.ts';

const formatTitle = ([file, test, description]: Origin) => `${file} ${test}: ${description}`;

describe('the reference solution agrees with the tests of real collectors', () => {
  for (const { origin, line, parsed } of lineCases)
    it(formatTitle(origin), () => {
      const { time, stream, full, text } = parseLine(line);
      expect([stream, full ? 'full' : 'partial', text]).toEqual(parsed ?? ['stdout', 'full', line]);
      expect(time).toBe(parsed ? line.split(' ')[0] : '');
    });

  for (const { origin, pieces, lines } of pieceCases)
    it(formatTitle(origin), () => {
      const parsedPieces = pieces.map((piece) => parseLine(`2019-05-07T18:57:50Z ${piece}`));
      expect(joinPieces(parsedPieces, {}).lines.map(({ text }) => text)).toEqual(lines);
    });

  for (const { origin, steps } of fileCases)
    it(formatTitle(origin), () => {
      const harness = new CollectorHarness(LogCollector);
      for (const step of steps) runStep(harness, step);
    });
});

function runStep(harness: CollectorHarness, step: Step): void {
  if (step === 'rename') harness.rotate();
  else if (step === 'empty') harness.truncate();
  else if (step === 'restart') harness.restart();
  else if ('write' in step) harness.write(step.write, step.to);
  else if ('writeOld' in step) harness.filesOf().at(-2)!.text += step.writeOld;
  else expect(harness.collect()).toEqual(step.collects);
}
