import { expect, it } from 'vitest';
import * as reference from '#reference/addons/helm-values';
import { answerQuestion } from './answer-question.ts';

const chart = { name: 'web', values: { a: 1, b: { c: 2 } }, subcharts: [] };
const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } };

it('settings lie over files, and files over the chart', () => {
  const question = { about: 'values', chart, files: [{ a: 2 }, { a: 3, d: 4 }] } as const;
  const settings = [
    { text: 'b.c=5', asText: false },
    { text: 'd=6', asText: true },
  ];
  expect(answerQuestion(reference, { ...question, settings })).toEqual({
    given: { a: 3, b: { c: 5 }, d: '6' },
    all: { a: 3, b: { c: 5 }, d: '6' },
  });
  expect(
    answerQuestion(reference, { ...question, settings: [{ text: 'x', asText: false }] }),
  ).toEqual({
    refused: '"x" cannot be read: x has no value',
  });
});

it('a part whose plan makes no sense changes nothing in the cluster', () => {
  const ask = (plan: unknown) => () =>
    answerQuestion(
      { ...reference, planUpgrade: () => plan as never },
      {
        about: 'upgrade',
        installed: [pod],
        wanted: [pod],
      },
    );
  expect(ask({})).toThrow("planUpgrade didn't return arrays");
  expect(ask({ created: [], changed: [], deleted: [pod] })).toThrow('must create or update every');
});
