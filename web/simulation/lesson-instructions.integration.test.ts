// The same lesson text is shown in the terminal and on the site, and has to be true in both.

import { seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { readMessages } from '../../content/index.ts';
import { courseRoot, type SimulationInput } from '../../grader/index.ts';
import { chinese, english } from '../reading/testing/courses.ts';
import { createReferenceRunner } from './worker/reference-runner.ts';

const lessons = [
  ...english.lessons,
  ...chinese.lessons.filter(({ wording }) => wording && !wording.isStale),
].flatMap(({ id, language, body, blocks }) =>
  blocks.flatMap((block) =>
    block.type === 'simulation' ? [{ id, language, body, simulation: block.name }] : [],
  ),
);

/** Returns everything in quotes on the lines that tell the reader to choose something. */
function listQuotedLabels(body: string): string[] {
  const instructions = body.split('\n').filter((line) => /choose "|选择“/i.test(line));
  const quotes = instructions.join('\n').matchAll(/["“](.+?)["”]/g);
  return [...quotes].map(([, label]) => label!.replaceAll('*', ''));
}

/** Plays a simulation at random, and returns those of the labels that it never offered. */
function findMissingLabels(id: string, language: string, labels: readonly string[]): string[] {
  const { code, parts } = english.simulations.get(id)!.asset;
  const missing = new Set(labels);
  const runner = createReferenceRunner();
  const random = seededRandom(1);
  const messages = readMessages(courseRoot, language);
  let result = runner.execute({
    begin: { simulation: code, parts, seed: 1, messages },
    inputs: [],
  });
  for (let turn = 0; turn < 300 && missing.size > 0 && result.type === 'frames'; turn++) {
    const { choices } = result.frames[0]!;
    for (const { label } of choices) missing.delete(label);
    const input: SimulationInput =
      turn % 2 ? { do: 'step' } : { do: 'choose', id: choices[random.intn(choices.length)]!.id };
    result = runner.execute({ inputs: [input] });
  }
  return [...missing];
}

describe.each(lessons)('$id in $language', ({ body, language, simulation }) => {
  it("doesn't mention the terminal's keys", () => {
    expect(body.match(/([Pp]ress|按) `[a-z]`|\b(Space|Enter)\b|空格键/g)).toBeNull();
  });

  it('only quotes choices that the simulation offers', () => {
    expect(findMissingLabels(simulation, language, listQuotedLabels(body))).toEqual([]);
  });
});
